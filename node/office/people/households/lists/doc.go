// Package lists imports the lists that offices keep in Excel into the registers of package households: households
// with their members, a year's poor and near-poor households, and a month's payments.
//
// An import has four stages, and only the last one writes:
//
//  1. Package imports finds each sheet's table, and every column gets a [Role] from its heading or from the officer.
//  2. The rows become people, and are grouped into families. Hamlets, classes and kinds of payment come from a column,
//     a heading row, the sheet's name or the title. A word that isn't recognised becomes a question.
//  3. The people are matched with the stored records, which gives a plan: the changes, and the lines that explain them.
//  4. The plan's first few thousand changes are saved.
//
// The node keeps nothing between requests. The file comes with each one and the plan is made again, so an interrupted
// import goes on like any other, and a finished one finds nothing to do.
//
// These rules always hold:
//
//   - A name alone matches nobody. It takes the identity number, or the name with a birth and a household.
//   - A new record's key is the list's digest and the row's position. Two machines that import one list therefore
//     create the same records, and no key says anything about a person.
//   - Different lists that two machines import apart create their own records. The inbox then asks about everybody who
//     may count twice (apart.go).
//   - Nobody is deleted, and nobody is recorded as dead unless the officer confirms it. Whoever a list lacks is marked
//     as no longer listed, and only in the hamlets that the list has.
//   - What an officer wrote stays, unless she takes the list's value for that row. Imports are bulk saves, which is
//     how the engine tells their values from hers.
//   - A sheet's name, a title or a section such as "Đã chết" counts like a note in each row below it.
//   - A row is refused if its name or birth can't be read, if it has only a name, if it is struck through, or if its
//     person has left. A hidden row is unclear, unless most are hidden. A list in two halves side by side is refused.
//   - A list is partial in a hamlet of which it lacks more than five and more than half. A poor household that it
//     lacks keeps its class while a row of that hamlet is refused or has no household, unless the officer ticks it.
package lists

// The limits of one file. A larger commune imports a few hamlets at a time.
const (
	MaxBytes = 8 << 20
	MaxRows  = 30_000
)
