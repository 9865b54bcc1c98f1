package figures

// PretendLongLog has the table stored after the next change.
func (f *Figures) PretendLongLog() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.logBytes = minLogBytes + 1
}

// AwaitKeeper waits until the table is no longer being stored in the background.
func (f *Figures) AwaitKeeper() { f.keeper.Wait() }
