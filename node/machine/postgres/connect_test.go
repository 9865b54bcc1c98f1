//go:build unix

package postgres

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func dsnFile(t *testing.T, dsn string) string {
	file := filepath.Join(t.TempDir(), "dsn")
	testkit.Check(t, os.WriteFile(file, []byte(dsn+"\n"), 0o600))
	return file
}

// Nothing is connected to here.
func TestOnlyVerifiedWaysAreTaken(t *testing.T) {
	const url = "postgres://u:hunter2@127.0.0.1/d"
	for dsn, want := range map[string]string{
		url + "?sslmode=verify-full":          "",
		"host=/a/socket user=u":               "",
		url:                                   "add sslmode=verify-full",
		url + "?sslmode=disable":              "add sslmode=verify-full",
		url + "?sslmode=require":              "add sslmode=verify-full",
		url + "?sslmode=verify-ca":            "add sslmode=verify-full",
		"host=/a/socket,127.0.0.1":            "add sslmode=verify-full",
		"postgres://u:hunter2:@127.0.0.1:x/d": "can't be read",
		"":                                    "can't be read",
	} {
		_, err := ReadTarget(dsnFile(t, dsn), "vungxa")
		if (err == nil) != (want == "") || err != nil && (!strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2")) {
			t.Errorf("%q: %v; want %q", dsn, err, want)
		}
	}
	file := dsnFile(t, url+"?sslmode=verify-full")
	if _, err := ReadTarget(file, `a"; DROP`); err == nil {
		t.Error("any name of a schema is taken")
	}
	testkit.Check(t, os.Chmod(file, 0o644))
	if _, err := ReadTarget(file, "vungxa"); err == nil || !strings.Contains(err.Error(), "chmod 600") {
		t.Errorf("a file that everybody reads: %v", err)
	}
}

func TestNoValueHoldsUpTheOthers(t *testing.T) {
	if literal(schema.Date, "0000-01-01") != nil || literal(schema.Datetime, int64(1)<<60) != nil || *literal(schema.Text, "a\x00\xff") != "a\uFFFD\uFFFD" {
		t.Error("a value goes out that PostgreSQL refuses")
	}
}
