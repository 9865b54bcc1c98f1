// Package definitions lets a province define registers on a page, and brings them to every commune.
//
// # The model
//
// A [Definition] is what the page edits: a label, fields and counts. Everything about a record is a [Field], and its
// [Type] says what the field means. A register has a status, a deadline, a hamlet or an officer in charge if it has a
// field of that type. A definition whose ID is that of a built-in register is an extension: its fields are added to
// that register, and its [Addition] values add choices to the register's code lists.
//
// The page numbers fields, choices and counts itself, from 1: a new one gets the highest so far plus one. Counts refer
// to fields and choices by these numbers. The server derives every name from the first label: the register's ID,
// [Field.Name] and [Choice.Code]. All begin with schema.ProvincePrefix, and stay as they are once they have been sent.
//
// Records depend only on the names, and never on the page's numbers (names.go). A province that was restored from a
// backup may give a number a second time, and must not thereby show one field's values in another.
// Likewise a figure's id follows from what it counts ([Definition.FigureID]).
//
// [Overlay] writes a definition as the YAML of an ordinary pack overlay, so the rest of the program needs no special
// code for these registers. [ReadOverlay] goes the other way.
//
// # Drafts and versions
//
// The province's [Book] keeps one draft of each register, and every version that was sent. They are records in the
// province's own scope, so all members have them, and backups do. A draft may be saved with mistakes. Sending checks
// it and makes it the next version. The check includes the rules of change (change.go), which make sure that any later
// version reads what an earlier one wrote: a field or a choice that was sent can be relabelled or retired, but is never
// removed and never changes its type.
//
// # At a node
//
// A version travels as one record in the scope of each commune (package downlink). A [Loader] picks the newest version
// of each register that this program can use, stores that [Selection] as a local item, reports it to the province, and
// has the node reopened. [Load] reads the item before the engine opens. Records of a register that the node doesn't
// know yet are stored and passed on like all others, and show as soon as it does.
package definitions
