//go:build integration

package daemon_test

import (
	"cmp"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/pairs"
)

var (
	pairsSeed    = flag.Uint64("pairs.seed", 1, "the seed that chooses the trials; 0 draws one")
	pairsShare   = flag.Float64("pairs.share", 0.02, "the part of all pairs to run, up to 1")
	pairsTriples = flag.Float64("pairs.triples", 0.2, "how many triples to run for each pair")
	pairsOnly    = flag.String("pairs.only", "", "a regular expression for subjects, or the name of one trial")
)

// What two machines did apart is what some order gives on one machine, or a person is asked. See package pairs.
func TestPairs(t *testing.T) {
	// It isn't parallel, because it lifts the process's memory limit, which would keep the collector busy.
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64))
	pairs.Run(t, officeForPairs(t), pairs.Options{
		Seed: cmp.Or(*pairsSeed, rand.Uint64N(1e9)), Share: *pairsShare, Triples: *pairsTriples, Only: *pairsOnly,
		Sample: float64(testsize.Of(100)) / 100, Spec: testkit.Must(daemon.Spec()),
	})
}

// officeForPairs sets up an office of two marked machines in a province that has sent it a register, and stops them.
func officeForPairs(t *testing.T) pairs.Office {
	dir := filepath.Join(t.TempDir(), "first")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	onFreePort := func(dir string) *machine {
		config := testkit.Must(datadir.ReadConfig(dir))
		config.Sync = nobodyThere(t)
		must(t, config.Write(dir))
		return switchOn(t, dir)
	}
	first, second := onFreePort(dir), newcomer(t)
	code, address := first.invited()
	testkit.Must(second.Join(t.Context(), officejoin.Request{Code: code, Address: address, Machine: "PC"}, first.agreeing))
	machines := []*machine{first, onFreePort(second.Dir)}
	office := pairs.Office{Scope: downlink.ScopeOf(officeRequest().Commune)}
	office.Leaders, office.Clerks = hireForPairs(first.browser)
	for _, m := range machines {
		mark := object{"marked": true, "password": officeRequest().Password}
		first.ask("PUT", "restricted/machines/"+m.ClaimsOf().Device.String(), mark)
	}
	province, provinceCopy := provinceForPairs(t, first.Daemon)
	for _, m := range machines {
		m.comesToSay("collections/tinh_sua_nha/deleted", `"total":0`)
		m.comesToSay("restricted", `"province":true`, `"waiting":[]`)
	}
	for _, m := range machines {
		m.stop()
		config := testkit.Must(datadir.ReadConfig(m.dir))
		config.Sync, config.Demo = "", true // Only a demo keeps residents without being protected.
		must(t, config.Write(m.dir))
	}

	// The trials begin tomorrow at 08:00 in Vietnam, so that the date doesn't change while they run.
	var ticks atomic.Int64
	morning, opts, copies := time.Now().Truncate(24*time.Hour).Add(25*time.Hour), inviting(), t.TempDir()
	opts.Now = func() time.Time { return morning.Add(time.Duration(ticks.Load()) * time.Millisecond) }
	office.Now, office.Tick, office.Province = opts.Now, func() { ticks.Add(1) }, machineForPairs(t, province)
	office.Open = func(i int) *pairs.Machine {
		dir := testkit.Must(os.MkdirTemp(copies, ""))
		must(t, os.CopyFS(dir, os.DirFS([]string{machines[0].dir, machines[1].dir, provinceCopy}[i])))
		if config := testkit.Must(datadir.ReadConfig(dir)); config.Sync != "" {
			config.Sync, config.Thin, config.Join = "127.0.0.1:0", "", "" // The original has its ports.
			must(t, config.Write(dir))
		}
		d := testkit.Must(daemon.New(dir, opts))
		d.Engine().Figures().Wait()
		return machineForPairs(t, d)
	}
	return office
}

func hireForPairs(admin *browser) (leaders, clerks []string) {
	hire := func(officer object) string {
		return admin.ask("POST", "office/officers", officer)["officer"].(object)["id"].(string)
	}
	for _, name := range []string{"Lý Thị Huệ", "Ma Thị Lan"} {
		roles := []string{"lanh-dao", "quan-tri", "mot-cua"}
		leaders = append(leaders, hire(object{"name": name, "roles": roles, "withheld": []string{}, "sees_residents": true}))
	}
	for i, name := range []string{"Hà Văn Dũng", "Vi Văn Giang", "Lò Văn Khoa", "La Văn Minh"} {
		clerk := object{"name": name, "roles": []string{"chuyen-mon"}}
		if i == 0 {
			clerk["fields"] = []string{"Hộ tịch"}
		}
		clerks = append(clerks, hire(clerk))
		admin.ask("POST", "collections/departments/records", object{"values": object{
			"Ten": fmt.Sprint("Phòng ", i+1), "ThanhVien": clerks[i:],
		}})
	}
	return leaders, clerks
}

// provinceForPairs runs a province that an office has joined, and that has sent it a register with steps. It also
// returns a copy of its directory.
func provinceForPairs(t *testing.T, office *daemon.Daemon) (*daemon.Daemon, string) {
	dir := filepath.Join(t.TempDir(), "province")
	testkit.Must(daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, foundingOptions()))
	province := switchOn(t, dir)
	joinProvince(t, province.Daemon, office)
	draft := province.ask("POST", "definitions/drafts", object{"definition": object{
		"id": "", "label": "Sửa nhà", "counts": []object{}, "fields": []object{
			{"id": 1, "label": "Chủ hộ", "type": "name", "required": true},
			{"id": 2, "label": "Cán bộ", "type": "officer"},
			{"id": 3, "label": "Hạn", "type": "deadline"},
			{"id": 4, "label": "Tình trạng", "type": "status", "choices": []object{
				{"id": 1, "label": "Mới"}, {"id": 2, "label": "Đang sửa"},
				{"id": 3, "label": "Xong", "closes": true}, {"id": 4, "label": "Hủy", "closes": true},
			}},
		},
	}})
	province.ask("POST", "definitions/tinh_sua_nha/send", object{"revision": draft["revision"]})
	province.comesToSay("collections/tinh_sua_nha/deleted", `"total":0`)
	province.stop() // It has reopened itself as another Daemon, which the test can't reach.
	copied := t.TempDir()
	must(t, os.CopyFS(copied, os.DirFS(dir)))
	return switchOn(t, dir).Daemon, copied
}

// loopsForPairs are the loops whose work officers see in their records and rights.
var loopsForPairs = []string{
	"numbers.follow", "officers.follow", "numbering.give", "restricted.share", "restricted.sweep", "erasures.apply",
	"hamletforms.follow",
}

func machineForPairs(t *testing.T, d *daemon.Daemon) *pairs.Machine {
	loops := slices.DeleteFunc(d.Loops(), func(l loop.Loop) bool { return !slices.Contains(loopsForPairs, l.Name) })
	seen := map[string]uint64{}
	return &pairs.Machine{
		Page: d.Page(), URL: d.URL(), Device: d.ClaimsOf().Device.String(), Engine: d.Engine(), Pack: d.Pack,
		Files: d.Attachments(), SaveIn: d.SaveIn,
		Code: func(officer string) string {
			_, code, _ := strings.Cut(testkit.Must(d.SignIn(officer)).URL, "#code=")
			return code
		},
		Work: func(sweep bool) error {
			for _, l := range loops {
				revision := uint64(1)
				for _, collection := range l.Watch {
					revision += d.Engine().Revision(collection)
				}
				if len(l.Watch) > 0 && seen[l.Name] == revision || l.Name == "restricted.sweep" && !sweep {
					continue
				}
				seen[l.Name] = revision
				if err := l.Run(downlink.Derived(t.Context())); err != nil {
					return fmt.Errorf("%s: %w", l.Name, err)
				}
			}
			return nil
		},
		Close: func() {
			closed(t, d)
			must(t, os.RemoveAll(d.DataDir()))
		},
	}
}
