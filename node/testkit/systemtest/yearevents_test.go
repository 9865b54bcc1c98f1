//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/testkit"
)

// yearEvents happen in a random order. The turn of the year comes by the calendar.
var yearEvents = []func(*year){
	(*year).cutLink,
	(*year).carryDrive,
	(*year).killProcess,
	func(y *year) { y.restoreBackup(oneOf(y.plan, y.communes).main()) },
	func(y *year) { y.restoreBackup(y.province) },
	func(y *year) { y.putBack(oneOf(y.plan, y.officeMachines())) },
	func(y *year) { y.putBack(y.province) },
	(*year).upsetClock,
	(*year).revokeLaptop,
	(*year).erase,
	(*year).mergeCommunes,
	(*year).changeRegister,
	(*year).changePassword,
}

func (y *year) cutLink() {
	m := oneOf(y.plan, y.officeMachines())
	y.say("%s loses its links", m.name)
	m.cutLinks(true)
}

func (y *year) carryDrive() {
	o, drive := oneOf(y.plan, y.communes), y.TempDir()
	y.say("%s loses its link to the province, and sends a USB drive", o.code)
	for _, m := range o.machines {
		m.cutLinks(false)
	}
	y.create(o.main(), yearRegisters[0])
	query := values{"text": o.saves[len(o.saves)-1].record}
	// After a rollback, the first trips only tell each side what the other lacks.
	var there, back any
	for range 4 {
		o.main().do("POST", "sticks/swap", values{"path": drive, "to": []string{y.province.device()}}, &back)
		var f found
		o.main().do("POST", "collections/dossiers/search", query, &f)
		if len(f.Items) == 1 && rank[f.Items[0].Tick] >= rank["province"] {
			return
		}
		y.province.do("POST", "sticks/swap", values{"path": drive, "to": []string{o.main().device()}}, &there)
	}
	y.Fatalf("three trips have brought no receipt; the province said %v, and the office %v", there, back)
}

// killProcess kills a machine while it saves, or the province while an office does.
func (y *year) killProcess() {
	victim, writer := oneOf(y.plan, y.machines()), oneOf(y.plan, y.officeMachines())
	if victim != y.province {
		writer = victim
	}
	y.say("%s is killed", victim.name)
	y.create(writer, yearRegisters[0])
	time.AfterFunc(time.Duration(y.plan.Int64N(int64(30*time.Millisecond))), victim.process.kill)
	for victim.process.running() == nil {
		word := y.newWord()
		r, err := writer.page.create("petitions", values{"NoiDung": word})
		if err != nil {
			break // This save may be there or not.
		}
		writer.acknowledge("petitions", word, "NoiDung", r)
	}
	<-victim.process.ended
	y.startFromOldState(victim)
	if victim == y.province {
		y.redialProvince()
	}
}

type madeBackup struct {
	To  string
	Key string `json:"recovery_key"`
}

func (y *year) beginDailyBackups() {
	var made madeBackup
	y.province.do("POST", "office/backup/daily", values{"path": y.drive}, &made)
	y.province.recoveryKey = made.Key
	y.awaitNewBackupSet(nil)
}

// backupSets returns the province's sets of daily backups that have a journal. Each restore begins another.
func (y *year) backupSets() (sets []string) {
	for _, journal := range testkit.Must(filepath.Glob(filepath.Join(y.drive, "vungxa-daily", "*", "journal-*"))) {
		sets = append(sets, filepath.Dir(journal))
	}
	return sets
}

func (y *year) awaitNewBackupSet(old []string) {
	y.province.do("POST", "office/backup/daily/run", nil, nil)
	eventually(y.T, "the province's daily backup", func() error {
		for _, set := range y.backupSets() {
			if !slices.Contains(old, set) {
				y.province.backup = savedState{set, y.province.password}
				return nil
			}
		}
		return errors.New("there is no new set with a journal")
	})
}

// saveState copies a machine's directory, and backs up an office's main machine.
func (y *year) saveState(m *yearMachine) {
	if m.office != nil && m == m.office.main() {
		var made madeBackup
		m.do("POST", "office/backup", values{"to": y.TempDir(), "new_key": !m.protected}, &made)
		m.backup, m.recoveryKey = savedState{made.To, m.password}, made.Key
	}
	// The machine stands still meanwhile, as for a snapshot of a virtual machine.
	y.must(m.process.Process.Signal(syscall.SIGSTOP))
	testkit.Must(syscall.Wait4(m.process.Process.Pid, nil, syscall.WUNTRACED, nil))
	m.image = savedState{y.copyOf(m.dir), m.password}
	y.must(m.process.Process.Signal(syscall.SIGCONT))
}

// rollBack replaces a machine's data with older ones. Nothing could bring back what only that disk held, so an office
// syncs first. Half of the time it then works before any other machine can tell it what it has forgotten.
// Before the province is rolled back, only those offices sync whose forgotten saves may be on no other disk.
func (y *year) rollBack(m *yearMachine, replace func()) {
	if o := y.healedScan.office; o != nil && (m == y.province || m == o.main()) {
		y.awaitHealedScan() // After the other side's rollback, this disk may have the only copy.
	}
	var others []*yearMachine
	if m.office != nil {
		y.giveNumbers(m)
		y.settle(m.office)
		if y.plan.IntN(2) == 0 || y.alwaysForks {
			y.say("it works alone at first")
			others = slices.DeleteFunc(y.machines(), func(other *yearMachine) bool {
				return other == m || other.office != nil && other.office != m.office
			})
		}
		m.office.needsProvince = len(m.office.machines) == 1
	} else {
		y.settle(slices.DeleteFunc(slices.Clone(y.communes), func(o *yearOffice) bool { return !o.needsProvince })...)
	}
	m.shutDown()
	for _, other := range others {
		other.shutDown()
	}
	m.forgetFault()
	m.printedCodes = nil // Its older self may not know these.
	replace()
	y.startFromOldState(m)
	if others != nil {
		y.giveNumbers(m)
		y.work(m)
	}
	for _, other := range others {
		other.start()
	}
}

func (y *year) restoreBackup(m *yearMachine) {
	y.say("%s is restored from its backup", m.name)
	sets := y.backupSets()
	y.rollBack(m, func() {
		y.must(os.RemoveAll(m.dir))
		_, err := daemon.Restore(y.Context(), m.dir, m.restoreRequest(), m.clock.options())
		y.must(err)
		m.password, m.needsSheet = m.backup.password, m.protected
	})
	if m == y.province {
		y.awaitNewBackupSet(sets)
	}
	y.saveState(m) // The old machine's copy must never run again.
}

func (y *year) putBack(m *yearMachine) {
	asImage := y.plan.IntN(2) == 0 || y.alwaysForks
	y.say("%s has its directory put back (as a disk image: %v)", m.name, asImage)
	y.rollBack(m, func() {
		y.replaceFiles(m.dir, m.image.dir, asImage)
		m.password = m.image.password
	})
}

// upsetClock makes a clock jump by a year. Nobody answers the question, so it may stay open for months.
func (y *year) upsetClock() {
	m := oneOf(y.plan, y.machines())
	y.endFault(m)
	y.beginFault(m, clockFault{wrongBy: oneOf(y.plan, []time.Duration{-aYear, aYear}), answer: answersNever})
	if m.office != nil {
		y.giveNumbers(m)
	}
	y.work(y.officeMachines()...)
}

// revokeLaptop revokes a lost laptop, on which its finder then saves a record. The office gets a new one.
func (y *year) revokeLaptop() {
	o := oneOf(y.plan, y.communes[:2])
	lost := o.machines[1]
	y.say("%s is revoked and replaced", lost.name)
	y.settle(o)
	lost.cutLinks(true)
	lost.forgetFault()
	o.machines = o.machines[:1]
	y.province.do("POST", "province/machines/revoke",
		values{"machine": lost.device(), "password": y.province.password, "reason": "bị mất"}, nil)
	word := y.newWord()
	o.revoked = append(o.revoked, word)
	lost.do("POST", "collections/petitions/records", values{"values": values{"NoiDung": word}}, nil)
	y.settle(o)
	lost.do("POST", "demo/lines/"+o.main().device(), values{"cut": false}, nil)
	y.endFault(o.main()) // A laptop refuses to join a machine whose clock differs from its own.
	laptop := y.addLaptop(o)
	y.settle(o)
	lost.kill()
	y.saveState(laptop)
}

// erase erases a record in each of three registers, whether or not the office's other machines can be reached.
func (y *year) erase() {
	m := oneOf(y.plan, y.communes).main()
	for erased := 0; erased < 3 && !y.Failed(); {
		register := oneOf(y.choices, yearRegisters)
		r, word := y.pick(m, register)
		if word == "" || register.id == "hamlets" { // A hamlet's name isn't personal.
			continue
		}
		// A household's erasure covers only the values so far, so no other machine may write to it unseen.
		settleIfReusable := func() {
			if register.collection().Privacy.Reusable {
				y.settle(m.office)
			}
		}
		settleIfReusable()
		request := values{"records": []string{register.id + "/" + r.ID}}
		var plan struct {
			Mark    string
			Records []struct{ Ref string }
		}
		if y.failed(m.try("POST", "erasures/plan", request, &plan)) || len(plan.Records) != 1 {
			continue // The law keeps it, or it would take others along.
		}
		y.say("%s erases %s in %s", m.name, word, register.id)
		request["mark"], request["reason"], request["password"] = plan.Mark, "theo yêu cầu", m.password
		if !y.failed(m.try("POST", "erasures", request, nil)) {
			m.office.erased[word] = true
			erased++
			settleIfReusable()
		}
	}
}

func (y *year) unmergedCommunes() []*yearOffice {
	return slices.DeleteFunc(slices.Clone(y.communes), func(o *yearOffice) bool { return o.mergedInto != nil })
}

// mergeCommunes merges one commune into another. Once only one is left, it renames that.
func (y *year) mergeCommunes() {
	left := y.unmergedCommunes()
	y.plan.Shuffle(len(left), reflect.Swapper(left))
	merged := []string{}
	if len(left) > 1 {
		left[1].mergedInto, merged = left[0], []string{left[1].code}
	}
	y.say("%s gets a new name, and takes in %v", left[0].code, merged)
	y.province.do("POST", "mergers", values{
		"basis": "NQ 1", "from": y.today.Format(time.DateOnly), "into": left[0].code, "merged": merged,
		"name": fmt.Sprint("Xã Mới ", y.today.YearDay()),
	}, nil)
}

func (y *year) changeRegister() {
	y.say("the province adds a field to its register")
	field := y.register.Fields[len(y.register.Fields)-1]
	field.ID++
	field.Label = fmt.Sprint("Ghi chú ", field.ID)
	y.register.Fields = append(y.register.Fields, field)
	y.sendRegister()
}

func (y *year) sendRegister() {
	y.province.signIn()
	y.province.define(y.T, y.register, definitions.Sending{})
	y.register.ID = atRisk
	y.awaitRegister(y.province)
}

func (y *year) changePassword() {
	m := oneOf(y.plan, y.communes).main()
	y.say("the password at %s is changed", m.name)
	old := m.password
	m.password = "mùa gặt ở bản " + y.newWord()
	m.do("PUT", "session/password", values{"current": old, "password": m.password}, nil)
	err := m.page.enter(values{"officer": yearHandle, "password": old})
	if !refusedWith(err, http.StatusUnauthorized) {
		y.Errorf("signing in with the old password: %v", err)
	}
}

func (y *year) turnYear() {
	midnight := time.Date(y.today.Year()+1, time.January, 1, 0, 0, 0, 0, vietnam)
	workAt := func(moment time.Time) {
		y.skipTo(moment)
		y.say("officers work at the turn of the year")
		for _, m := range y.officeMachines() {
			y.giveNumbers(m)
		}
	}
	workAt(midnight.Add(-10 * time.Minute))
	book := y.enterLate()
	workAt(midnight)
	y.closeBook(book)
}
