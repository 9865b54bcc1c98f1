//go:build linux && ondemand

package postgres

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

type serverSecrets struct {
	Code string `json:"recovery_code"`
	Key  string
}

// protect protects a stopped node, types its recovery code back, and returns that with the key for systemd.
func protect(t *testing.T, dir string) (secrets serverSecrets) {
	cmd := exec.Command(*program, "protect", "--dir", dir, "--password-stdin", "--json")
	in, out := testkit.Must(cmd.StdinPipe()), testkit.Must(cmd.StdoutPipe())
	cmd.Stderr = t.Output()
	testkit.Check(t, cmd.Start())
	testkit.Must(fmt.Fprintln(in, password))
	testkit.Check(t, json.NewDecoder(out).Decode(&secrets))
	testkit.Must(fmt.Fprintln(in, secrets.Code))
	testkit.Check(t, json.NewDecoder(out).Decode(&secrets))
	testkit.Check(t, cmd.Wait())
	return secrets
}

// startService runs the command of the shipped unit, with credentials as systemd hands them over. The function waits
// until it has printed a text.
func startService(t *testing.T, dir, credentials string) (*exec.Cmd, func(text string)) {
	unit := string(testkit.Must(os.ReadFile("../../../deploy/packages/server/vungxa-postgres.service")))
	_, line, _ := strings.Cut(unit, "ExecStart=/usr/bin/vungxa")
	line, _, _ = strings.Cut(line, "\n")
	line = strings.NewReplacer("/var/lib/vungxa", dir, "%d", credentials).Replace(line)
	cmd := exec.Command(*program, strings.Fields(line+" --lang en")...)
	out := testkit.Must(cmd.StdoutPipe())
	cmd.Env, cmd.Stderr = []string{"CREDENTIALS_DIRECTORY=" + credentials}, cmd.Stdout
	testkit.Check(t, cmd.Start())
	t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() }) // It may have ended before.
	lines := bufio.NewScanner(out)
	return cmd, func(text string) {
		t.Helper()
		testkit.Check(t, out.(*os.File).SetReadDeadline(time.Now().Add(3*time.Minute)))
		for lines.Scan() {
			if t.Log(lines.Text()); strings.Contains(lines.Text(), text) {
				return
			}
		}
		t.Fatalf("the service didn't say %q: %v", text, lines.Err())
	}
}

func TestTheServiceOfAProtectedServerNamesAnOutageAndWhatARestoreNeeds(t *testing.T) {
	s, dir, credentials := startServer(t), filepath.Join(t.TempDir(), "node"), t.TempDir()
	typing(t, password+"\na long passphrase of the key", "province", "new", "--practice", "--dir", dir,
		"--province", "04", "--admin", "Lê Thử", "--listen", "127.0.0.1:0", "--password-stdin")
	secrets := protect(t, dir)
	t.Setenv("VUNGXA_KEY", secrets.Key)
	run := func() func(os.Signal) { return begin(t, &struct{}{}, "run", "--dir", dir, "--listen", "127.0.0.1:0") }
	give := func(name, text string) {
		testkit.Check(t, os.WriteFile(filepath.Join(credentials, name), []byte(text+"\n"), 0o600))
	}
	giveToken := func() {
		token := typing(t, secrets.Code, "token", "new", "postgres", "--commands", "postgres", "--dir", dir)
		give("vungxa-token", token)
	}
	troubles := func() (codes string) {
		var status struct{ Troubles []struct{ Code string } }
		testkit.Check(t, json.Unmarshal([]byte(vungxa(t, "status", "--json", "--dir", dir)), &status))
		for _, trouble := range status.Troubles {
			if trouble.Code == "database" || trouble.Code == "mirror" {
				codes += trouble.Code
			}
		}
		return codes
	}
	endNode := run()
	give("vungxa-postgres", s.dsn())
	giveToken()
	service, await := startService(t, dir, credentials)
	await("is in step")
	standby, awaitStandby := startService(t, dir, credentials)
	awaitStandby("another export is writing")
	testkit.Equal(t, "troubles beside a waiting export", troubles(), "")
	testkit.Check(t, standby.Process.Kill())

	s.crash()
	endNode(os.Kill)
	endNode = run()
	eventually(t, "the outage is named", time.Second, func() bool { return troubles() == "database" })
	s.start()
	await("is in step")
	testkit.Equal(t, "troubles after the outage", troubles(), "")

	backups := filepath.Join(t.TempDir(), "backups")
	typing(t, secrets.Code, "backup", "--dir", dir, "--to", backups)
	endNode(os.Interrupt)
	testkit.Check(t, os.RemoveAll(dir))
	t.Setenv("VUNGXA_KEY", "")
	typing(t, secrets.Code, "restore", "--dir", dir, "--from", backups, "--password-stdin")
	added := typing(t, secrets.Code, "keys", "add", "environment", "--dir", dir, "--password-stdin", "--json")
	testkit.Check(t, json.Unmarshal([]byte(added), &secrets))
	t.Setenv("VUNGXA_KEY", secrets.Key)
	run()
	await("vungxa token new postgres --commands postgres")
	testkit.Equal(t, "the service's end", service.Wait(), "exit status 77")
	eventually(t, "the restored server misses it", 5*time.Second, func() bool { return troubles() == "mirror" })
	typing(t, secrets.Code, "export", "forget-postgres", "--dir", dir)
	testkit.Equal(t, "troubles once it is given up", troubles(), "")
	giveToken()
	_, await = startService(t, dir, credentials)
	await("is in step")
}
