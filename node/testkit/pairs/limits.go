package pairs

// limit is a known way in which the promise isn't kept. Its trials are counted and logged, but don't fail the test.
type limit struct {
	trials string // a regular expression for the whole name
	faults string // likewise, for "kind: cause"
	reason string
}

var limits = []limit{
	// A person is asked, although she needn't be.
	{`.*[/,]restrict\b.*`, `needless: fields .*`,
		"Restricting a record writes its texts again, encrypted, and so conflicts with another write of them."},
	{`.*edit-(GiaoCho|CanBoXuLy|NguoiLam).*`, `needless: steps`,
		"Finishing against a new holder is asked, because it decides whose work it counts as."},
	{`petitions/.*(assign.*make-tasks|make-tasks.*assign).*`, `needless: steps`,
		"A petition that was passed to one officer, and made another's task, is asked, because both believe it is theirs."},
	{`(petitions|tasks)/.*[/,]status-(processing|accepted)\b.*`, `needless: fields .(CanBoXuLy|NguoiLam).`,
		"An officer who starts work without a holder takes it, and that is asked if it was also given to another."},
	{`letters//status-doing/make-tasks`, `needless: steps`,
		"A letter that was started in its form is asked about if another machine has made it somebody's task."},
	{`.*take-fee.*`, `needless: fee`, "A payment against another amount is asked, because money may have to go back."},
	{`households/.*make-poverty_reviews`, `needless: twice`,
		"One machine accepts a household's second review of a year, because its officer can see the first."},
	{`benefits/.*pension-prepare`, `needless: twice`, "Each machine prepares a dossier of its own, and one has to go."},
	{`officers/.*`, `needless: name-collision`, "Machines that are apart can't avoid each other's sign-in names."},
	{`lists//.*import-longer.*`, `needless: (lists_apart|resident_twice), .*`,
		"Different first lists give each resident two records, which an officer has to merge."},
	{`imports/.*import-changed.*`, `needless: edited`, "An import's change counts as an edit of a deleted record."},

	// Nobody is asked.
	{`tasks/.*submit.*(approve|status-done).*|tasks/.*approve.*submit.*`, `dropped: record.flags`,
		"A result that was submitted while the task was approved is marked, since the approver hasn't seen it."},
	{`petitions//sort/make-tasks`, `dropped: record.NgayChuyen record.TrangThai`,
		"A task starts the work on a petition that was sorted meanwhile, which on one machine needs a step of its own."},
	{`.*/delete,restore/delete`, `dropped: record\..*`,
		"A record that both machines deleted, and one of them restored, stays."},
	{`.*take-back/restrict`, `dropped: record.LyDo`,
		"The reason of a step that was taken back stays if another machine has meanwhile encrypted it."},
	{`counter/.*papers-came.*/papers-came`, `unasked: .*`, "Papers that came to both machines count once."},
	{`benefits/.*pension-ineligible,.*/pension-ineligible`, `unasked: .*`, "The same decision made twice counts once."},
	{`dossiers//hand-over/take-fee-and-hand-over|tasks//accept/status-accepted`, `unasked: .*`,
		"A step that both machines took counts once, also if they took it in different ways."},
	{`mergers/.*/west-into-south,add/west-into-south`, `unasked: .*`, "The same merger on both machines counts once."},
	{`dossiers//assign,edit-ChuHoSo/assign-by-field`, `dropped: record.step:assign`,
		"If both machines assign a dossier to the same officer, its history keeps both steps."},
	{`dossiers//status-9,hand-over/status-9`, `dropped: record.TrangThaiHoSo record.flags`,
		"A dossier that both machines finished in its form, and one of them handed over, stays handed over."},
	{`imports//.*import-changed.*`, `dropped: .*exists`,
		"A row that differs from the one that was imported and deleted elsewhere creates the record again."},
	{`.*(restrict.*detach|detach.*restrict).*`, `dropped: record.files`,
		"A file that was taken off comes back if another machine has meanwhile encrypted it."},
	{`scores/.*submit[^/]*/submit`, `unasked: .*`, "Of an officer's own two submissions, the later stands."},
	{`scores/.*split[^/]*/split`, `unasked: .*`, "Parts that exceed the whole are reduced in proportion."},
	{`scores/.*(retract.*mark|mark.*retract).*`, `unasked: .*`, "A statement that was marked elsewhere isn't removed."},
	{`machines/.*digit[^/]*/digit`, `diverged: .*seventh.*`,
		"Of two machines with one digit, one gives temporary codes, and only that one shows that it has no digit."},
}

// limitOf returns the reason of the limit that explains a fault, or "".
func limitOf(t trial, f *fault) string {
	for _, l := range limits {
		if matches(l.trials, t.String()) && matches(l.faults, f.kind+": "+f.cause) {
			return l.reason
		}
	}
	return ""
}
