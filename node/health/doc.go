// Package health keeps how machines are: of this one what it measures, once an hour at most, and
// of others what they said. It tells peers over lines and in bundles (replica.Asides), in the
// words of package fleet.
//
// The newest beat goes with the first word of a contact. The reader says what it holds, and
// which gap it wants to have filled; that goes when nothing else is on its way. A machine tells
// the province's hub of itself, and its colleagues only while it has no line to the hub: then
// they carry it there. The members of a province merge what each of them has heard (members.go).
package health
