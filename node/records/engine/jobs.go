package engine

// Work that takes several transactions is a job. Its first transaction leaves a mark in the
// store and its last removes it. A job reads its marks each time it runs and does nothing
// without one, so beginning it, resuming after a crash and resuming after a full disk are the
// same thing. An engine that opens owes every job.

// jobs is a bit set of the engine's resumable tasks, such as finishing an erasure or building an index.
type jobs uint32

const (
	jobForks jobs = 1 << iota
	jobCheckpoints
	jobStaged
	jobPartings
	jobLeftOut
	jobPins
	jobLates
	jobSaveAgain
	jobErasures
	jobJoined
	jobGenerations

	allJobs jobs = 1<<iota - 1
	// urgentJobs come before any other write, and run with Engine.write held. The others take
	// the lock themselves.
	urgentJobs = jobCheckpoints | jobStaged | jobPartings | jobLeftOut | jobPins | jobLates | jobSaveAgain
)

type job struct {
	id  jobs
	run func() error
}

// jobTable lists the resumable tasks in running order, each with the stored items that mark it as pending.
func (e *Engine) jobTable() []job {
	return []job{
		{jobForks, e.joinForks},             // "fork": histories that an older program kept side by side
		{jobCheckpoints, e.obeyCheckpoints}, // "flip": the last record reread under a checkpoint
		{jobStaged, e.completeStaged},       // "staged", "staged-piece": entries too large for one transaction
		{jobPartings, e.settlePartings},     // "parting", "anew": a log that gives way, and its records
		{jobLeftOut, e.mergeLeftOut},        // "overfull": entries that didn't fit their records
		{jobPins, e.checkPins},              // "pin", "anew": saves that came before the entries that they pin
		{jobLates, e.mergeConfirmed},        // "late": saves that were kept out until those entries came
		{jobSaveAgain, e.saveAsideAgain},    // "givenup": this device's entries that gave way
		{jobErasures, e.finishErasures},     // "erasure", "erasure-rule", "erasedfile": unfinished orders
		{jobJoined, e.finishJoining},        // "joined": records to recompute after jobForks
		{jobGenerations, e.tendGenerations}, // store.Generations: an index to build, old ones to remove
	}
}

// owe flags resumable tasks as possibly pending, so that run looks for their unfinished work in the store.
func (e *Engine) owe(some jobs) { e.owed.Or(uint32(some)) }

func (e *Engine) owes(some jobs) bool { return jobs(e.owed.Load())&some != 0 }

// run runs those of the given tasks that are pending. One that fails stays pending, and so do those after it.
func (e *Engine) run(some jobs) error {
	if !e.owes(some) {
		return nil
	}
	for _, j := range e.jobTable() {
		if !e.owes(some & j.id) {
			continue
		}
		e.owed.And(^uint32(j.id)) // first, so that its own writes don't start it again
		if err := j.run(); err != nil {
			e.owe(j.id)
			return err
		}
	}
	return nil
}

// payOwed runs the pending jobs that must precede any other write. The caller holds e.write.
func (e *Engine) payOwed() error { return e.run(urgentJobs) }

// catchUp runs the pending tasks that affect records' values. If the store is read-only they stay pending, and records
// are shown all the same.
func (e *Engine) catchUp() error {
	e.write.Lock()
	err := e.payOwed()
	e.write.Unlock()
	if err == nil {
		err = e.run(jobErasures)
	}
	return unlessReadOnly(err)
}
