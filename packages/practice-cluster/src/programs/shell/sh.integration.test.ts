import { TestCluster } from '../../world/testing/TestCluster';

const cluster = new TestCluster(1, { world: false });
cluster.apply('pods', {
  metadata: { name: 'shell', namespace: 'course' },
  spec: {
    containers: [
      {
        name: 'main',
        image: 'alpine/git',
        command: ['sleep', 'infinity'],
        env: [{ name: 'GREETING', value: 'hello  world' }],
      },
    ],
  },
});
cluster.advance(10);

const sh = (script: string) => cluster.exec('shell', 'sh', '-c', script);

describe('sh', () => {
  it.each([
    ['echo one two', 'one two\n'],
    ['echo "$GREETING" $GREETING', 'hello  world hello world\n'],
    ["echo '$GREETING'", '$GREETING\n'],
    ['X=web-12; echo ${X##*-} ${X%%-*} ${NONE:-none}', '12 web none\n'],
    ['echo $(hostname)-x', 'shell-x\n'],
    ['false && echo no; echo yes', 'yes\n'],
    ['false || echo yes', 'yes\n'],
    ['echo a > /tmp/f; echo b >> /tmp/f; cat < /tmp/f', 'a\nb\n'],
    ['echo piped | cat', 'piped\n'],
    [
      'mkdir -p /tmp/d/e && echo x > /tmp/d/e/f && cp -r /tmp/d /tmp/g && cat /tmp/g/e/*',
      'x\n',
    ],
    ['cd /tmp && echo here > rel && cat /tmp/rel', 'here\n'],
    ['[ -f /tmp/rel ] && test ! -d /tmp/rel && echo file', 'file\n'],
    ['# nothing\necho "a # b"', 'a # b\n'],
    ['if [ -f /nope ]; then echo a; elif true; then echo b; fi', 'b\n'],
    ['if ! test -d /tmp\nthen\n echo a\nelse\n echo b\nfi', 'b\n'],
    ['for i in 0 1; do echo "site $i" > /tmp/$i; done; cat /tmp/1', 'site 1\n'],
    [
      `mkdir /tmp/n; cd /tmp/n; touch a b c; ls -A > /tmp/names
IFS='
'
set -f
for name in none $(cat /tmp/names 2>/dev/null); do
  rm -rf "/tmp/n/$name"
done
touch d; ls -A`,
      'd\n',
    ],
    ['X=; while [ "$X" != aaa ]; do X=a$X; done; echo $X', 'aaa\n'],
    ['(cd /etc; X=1); pwd; { echo a; echo b; } | cat', '/\na\nb\n'],
    ['cat <<END\n$GREETING "x"\nEND\necho y', 'hello  world "x"\ny\n'],
    ["cat > /tmp/h <<'END'\n$GREETING\nEND\ncat /tmp/h", '$GREETING\n'],
    ['[ "$(cat /nope 2>/dev/null)" = "" ] && echo none', 'none\n'],
    ['cat /nope 2>&1; echo no >&2', 'cat: /nope: No such file or directory\n'],
    ['X="a  b"; Y=$X; echo "$Y"', 'a  b\n'],
    ['printf "%s=%d\\n" a 1 b 2; printf "100%%\\n"', 'a=1\nb=2\n100%\n'],
    ['set -eu; if false; then :; fi; false || true; echo on', 'on\n'],
    ['FOO=bar env | cat > /dev/null; echo $?', '0\n'],
    ['false | cat; echo $?; set -o pipefail; false | cat; echo $?', '0\n1\n'],
    ['X=$(false); echo $?; X=a; echo $?', '1\n0\n'],
    [
      'set -e; { false && echo no; } || echo yes; (false) || echo on',
      'yes\non\n',
    ],
    ['[ 9 -lt 12 ] && [ 12 -ge 12 ] && ! [ 1 -gt 1 ] && echo ok', 'ok\n'],
    [
      'f=$(mktemp); echo a > $f; { rm $f; cat; } < $f; ls /tmp/tmp.* 2>&1 || true',
      'a\nls: /tmp/tmp.*: No such file or directory\n',
    ],
    [
      'mkdir /tmp/m; mkdir /tmp/m 2>&1 || echo $?',
      'mkdir: /tmp/m: File exists\n1\n',
    ],
    ['printf "b\\na\\nb\\n" | sort -u | tr ab xy | grep -c x', '1\n'],
    ['sleep 2 & echo a & echo b; wait; echo c', 'a\nb\nc\n'],
    [
      '(sleep 3; echo late > /tmp/late) & sleep 1; ls /tmp/late 2>/dev/null || wait; cat /tmp/late',
      'late\n',
    ],
    ['[ "$(hostname -i)" != "$(hostname)" ] && echo address', 'address\n'],
    ['printf abc | sha256sum | cut -c1-8', 'ba7816bf\n'],
    [
      'x=1.1; for y in 1.17 1x1 1.1; do echo "\\"$y\\"" | grep -F "\\"$x\\""; done',
      '"1.1"\n',
    ],
    ['echo "one two" | cut -d " " -f 2 | wc -c', '4\n'],
    ['mkdir /tmp/u; echo x > /tmp/u/f; du -sk /tmp/u', '8\t/tmp/u\n'],
    ['df -Pk /tmp | tail -n 1 | grep -cE " [0-9]+ [0-9]+% /tmp"', '1\n'],
    [
      'f() { echo $# "$*"; return 3; echo no; }; f a b; echo $? $#',
      '2 a b\n3 0\n',
    ],
    [
      'f() { shift; for x; do [ $x = c ] && continue; [ $x = e ] && break; echo $x; done; }; f a b c d e g',
      'b\nd\n',
    ],
    [
      'p="*"; for x in /a/b /a/ "*"; do case $x in /a/?* | z) echo in ;; "$p") echo star ;; esac; done',
      'in\nstar\n',
    ],
    [
      'printf "1\\n2\\n" > /tmp/l; for i in a b; do while read -r x; do n=$((n + x - $(echo 0))); done < /tmp/l; done; echo $n',
      '6\n',
    ],
    ['command -v cat; command -v psql || echo no', '/bin/cat\nno\n'],
    [
      'mkdir -p /tmp/t/a /tmp/t/b; echo x > /tmp/t/a/f; touch /tmp/t/b/g; find /tmp/t/ -type f; find -H /tmp/t -name b -prune -o -type f -exec cat {} +',
      '/tmp/t/a/f\n/tmp/t/b/g\nx\n',
    ],
    ['[ -s /tmp/t/a/f ] && [ ! -s /tmp/t/b/g ] && sed -n 2,5p /tmp/l', '2\n'],
  ])('%s', async (script, stdout) => {
    expect(await sh(script)).toMatchObject({ stdout, exitCode: 0 });
  });

  it('stops at the first failure after set -e', async () => {
    expect(await sh('set -e; false; echo no')).toMatchObject({
      stdout: '',
      exitCode: 1,
    });
  });

  it('ends at a variable without a value after set -u', async () => {
    expect(await sh('set -u; echo "$NOPE"; echo no')).toEqual({
      stdout: '',
      stderr: 'sh: NOPE: parameter not set\n',
      exitCode: 2,
    });
  });

  it('says what it does not know', async () => {
    const unknown = await sh('echo `date`');
    expect(unknown.exitCode).toBe(2);
    expect(unknown.stderr).toContain('syntax error: unexpected "`"');
    expect(await sh('if false; then echo a')).toMatchObject({
      stderr: 'sh: syntax error: unexpected end of file (expecting "fi")\n',
      exitCode: 2,
    });
    expect(await sh('nonsense')).toMatchObject({
      stderr: 'sh: nonsense: not found\n',
      exitCode: 127,
    });
    expect(await sh('cat /nowhere')).toMatchObject({
      stderr: 'cat: /nowhere: No such file or directory\n',
      exitCode: 1,
    });
  });

  it('clones the repositories of this world, and no others', async () => {
    const cloned = await sh(
      'git clone https://github.com/course/two-sites /tmp/sites && cat /tmp/sites/1/index.html',
    );
    expect(cloned.exitCode).toBe(0);
    expect(cloned.stdout).toContain('identity 1');
    const again = await sh(
      'git clone https://github.com/course/two-sites /tmp/sites',
    );
    expect(again.exitCode).toBe(128);
    const other = await sh('git clone https://example.org/a/b');
    expect(other).toMatchObject({
      exitCode: 128,
      stderr: expect.stringContaining('Could not resolve host: example.org'),
    });
  });

  it('takes one folder of a commit', async () => {
    const fetched = await sh(
      [
        'set -e; git init -q /tmp/part; cd /tmp/part',
        'git fetch -q --depth=1 -- https://github.com/course/two-sites main',
        'git checkout -q FETCH_HEAD -- 1/',
        'mkdir /tmp/html; cp -R 1/. /tmp/html/; ls /tmp/part /tmp/html',
      ].join('\n'),
    );
    expect(fetched).toMatchObject({ stderr: '', exitCode: 0 });
    expect(fetched.stdout).toBe('.git\n1\nindex.html\n');
    expect(await sh('cd /tmp/part; git checkout FETCH_HEAD -- 7/')).toEqual({
      stdout: '',
      stderr: "error: pathspec '7/' did not match any file(s) known to git\n",
      exitCode: 1,
    });
    const url = 'https://github.com/course/two-sites';
    expect(await sh(`cd /tmp/part; git fetch ${url} nope`)).toMatchObject({
      stderr: "fatal: couldn't find remote ref nope\n",
      exitCode: 128,
    });
  });
});
