package auditlog_test

import (
	"errors"
	"log/slog"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func newRecorder(t *testing.T) auditlog.Recorder {
	e := testkit.EngineOf(t, testkit.NewAuthority(t).Certify("Box", identity.RoleBox, "c/03646"))
	return auditlog.Recorder{
		Store: e.Store, Engine: e.Engine, Events: &audit.Log{Engine: e.Engine}, User: "console:lan",
		Now: testkit.Now, Log: slog.New(slog.DiscardHandler),
	}
}

func wantKinds(t *testing.T, r auditlog.Recorder, want ...string) {
	t.Helper()
	var kinds []string
	result, err := r.Check(t.Context(), testkit.Pack(t), func(e auditlog.Event) error {
		kinds = append(kinds, e.Kind)
		return nil
	})
	testkit.Check(t, err)
	slices.Sort(kinds)
	slices.Sort(want)
	if !slices.Equal(kinds, want) || result.Changed+len(result.Broken) > 0 {
		t.Errorf("the audit log has %v (%+v), want %v", kinds, result, want)
	}
}

func TestJobIsRecordedBeforeItRunsAndAgainIfItFails(t *testing.T) {
	r, broken := newRecorder(t), errors.New("no such folder")
	err := r.RunJob(t.Context(), "backup", nil, func() error {
		wantKinds(t, r, audit.Backup)
		return broken
	})
	if err != broken {
		t.Errorf("RunJob returned %v, want the job's error", err)
	}
	wantKinds(t, r, audit.Backup, audit.Failed)
}

func TestJobsThatOnlyReadAreNotRecorded(t *testing.T) {
	r, succeed := newRecorder(t), func() error { return nil }
	testkit.Check(t, r.RunJob(t.Context(), "verify", nil, succeed))
	testkit.Check(t, r.RunJob(t.Context(), "join", map[string]any{"code": ""}, succeed))
	wantKinds(t, r)
	testkit.Check(t, r.RunJob(t.Context(), "join", map[string]any{"code": "1234"}, succeed))
	wantKinds(t, r, audit.Join)
}

func TestJoinByDriveIsRecordedAsOneRequestAndOneAgreement(t *testing.T) {
	type request = map[string]any
	for name, steps := range map[string][]request{
		"agreeing afterwards": {{"code": "1234", "stick": "E:"}, {"stick": "E:"}, {"yes": true}, {"into": "Tỉnh"}},
		"agreeing at once":    {{"code": "1234", "stick": "E:"}, {"stick": "E:", "yes": true}},
	} {
		r := newRecorder(t)
		for _, step := range steps {
			testkit.Check(t, r.RunJob(t.Context(), "join", step, func() error { return nil }))
		}
		var got []string
		for _, event := range testkit.Must(r.Events.List()) {
			got = append(got, event.About)
		}
		if slices.Sort(got); !slices.Equal(got, []string{"vungxa join", "vungxa join yes"}) {
			t.Errorf("%s: the log has %q", name, got)
		}
	}
}

func TestJobOnAStoppedNodeIsRecordedOnceAtTheNextStart(t *testing.T) {
	r := newRecorder(t)
	stopped := r
	stopped.Engine = nil
	testkit.Check(t, stopped.RecordJob(t.Context(), "dump"))
	wantKinds(t, r)
	for range 2 {
		testkit.Check(t, r.CatchUp(t.TempDir()))
		wantKinds(t, r, audit.Export)
	}
}
