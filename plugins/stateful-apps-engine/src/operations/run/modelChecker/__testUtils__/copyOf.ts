import { World } from './World';

/** Copies a state. Read-only parts are shared. */
export function copyOf(world: World, event: string): World {
  const { repair } = world;
  return {
    ...world,
    machines: [...world.machines],
    pods: world.pods.map(it => ({ ...it })),
    servers: world.servers.map(it => ({ ...it })),
    ...(repair && {
      repair: {
        ...repair,
        run: { ...repair.run, steps: repair.run.steps.map(it => ({ ...it })) },
      },
    }),
    trace: [...world.trace, event],
  };
}
