//go:build integration

package scripts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// This runner has no demo and no browser, which would take a minute for each start.
const runnerWithoutDemo = `
export const checkFaults = () => {}
export async function runTest(steps) {
  console.log('new demo')
  for (const [name, run] of steps) {
    try {
      await run({})
      console.log('ok - ' + name)
    } catch {
      console.log('not ok - ' + name)
      process.exitCode = 1
      return
    }
  }
}`

func TestAFailingSceneDoesNotHideTheLaterOnes(t *testing.T) {
	root := t.TempDir()
	for _, name := range []string{"scenes.mjs", "scene-player.mjs"} {
		text, err := os.ReadFile(filepath.Join("../../desktop/frontend/e2e", name))
		if err != nil {
			t.Fatal(err)
		}
		place(t, root, name, string(text))
	}
	place(t, root, "runner.mjs", runnerWithoutDemo)
	for name, steps := range map[string]string{
		"a": `['passes', () => {}]`,
		// Its process would keep the output open, and so this test from ending.
		"b": `['leaves a process', () => spawn('tail', ['-f', '/dev/null'], { stdio: 'inherit' })],
			['fails', () => { throw new Error() }], ['depends on that', () => {}]`,
		"c": `['crashes', () => new Promise(() => Promise.reject(new Error()))]`,
		"d": `['passes', () => {}]`,
	} {
		place(t, root, "scenes/"+name+".mjs",
			"import { spawn } from 'node:child_process'\nexport const scenes = ["+steps+"]")
	}
	for scenes, c := range map[string]struct {
		passes bool
		output string
	}{
		"": {false, `new demo
ok - a: passes
ok - b: leaves a process
not ok - b: fails
new demo
new demo
ok - d: passes
# To repeat the failed scenes: make scenes SCENES=b,c
`},
		"d,a":        {true, "new demo\nok - d: passes\nok - a: passes\n"},
		"a,misspelt": {false, "not ok - these scenes could not begin: a,misspelt\n"},
	} {
		cmd := exec.Command("node", filepath.Join(root, "scenes.mjs"))
		cmd.Env = append(os.Environ(), "SCENES="+scenes)
		out, err := cmd.Output()
		if (err == nil) != c.passes || string(out) != c.output {
			t.Errorf("SCENES=%s ended with %v, and printed:\n%swant:\n%s", scenes, err, out, c.output)
		}
	}
}
