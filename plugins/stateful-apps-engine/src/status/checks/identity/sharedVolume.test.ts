import { readRecording } from '../../../__testUtils__/readRecording';
import { assessApp } from '../../assessApp';

it.each(['Multi-Attach error', 'Waiting for detach'])(
  'names the shared PVC if the event says "%s"',
  wording => {
    const inputs = readRecording('shared-claim');
    const pod = inputs.pods.find(it => it.phase === 'Pending')!;
    Object.assign(pod, { nodeName: inputs.nodes[0].name, conditions: [] });
    inputs.events = [
      {
        name: 'attach',
        type: 'Warning',
        reason: 'FailedAttachVolume',
        message: `${wording} for volume "pv-1" Volume is already used by pod(s) consul-0`,
        involved: { kind: 'Pod', name: pod.name, uid: pod.uid },
      },
    ];
    const { identities } = assessApp(inputs, 1);
    expect(identities.find(it => it.name === pod.name)?.reason).toBe(
      'SharedVolume',
    );
  },
);
