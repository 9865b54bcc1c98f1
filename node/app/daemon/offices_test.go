//go:build integration

package daemon_test

import (
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/feature/officestatus"
)

// An office joins, says how it is, and is switched off: the province knows that it said so.
func TestAProvinceKnowsHowAnOfficeIsAndThatItStopped(t *testing.T) {
	t.Parallel()
	province := foundedProvince(t)
	machine := func() (m officestatus.OfficeMachine, err error) {
		one, err := province.Office("01290")
		if err == nil && len(one.Machines) != 1 {
			err = fmt.Errorf("%d machines", len(one.Machines))
		}
		if err != nil {
			return m, err
		}
		return one.Machines[0], nil
	}
	t.Run("runs", func(t *testing.T) {
		dir := filepath.Join(t.TempDir(), "first")
		if _, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()); err != nil {
			t.Fatal(err)
		}
		joinProvince(t, province, running(t, dir))
		eventually(t, "the first beat", func() error {
			m, err := machine()
			if err == nil && (m.SaidMS == nil || !m.Connected) {
				err = errors.New("it has said nothing")
			}
			return err
		})
	})
	eventually(t, "the last word", func() error {
		m, err := machine()
		if err == nil && (!m.Bye || m.Connected) {
			err = fmt.Errorf("%+v", m)
		}
		return err
	})
}
