// Package audit tests that every page and paper agrees about a month, and goes on agreeing after later work.
//
// A generated office works for three months on two machines, under a province and a centre. All four are real nodes
// that share one injected clock. A model notes what was done, and works out the truth without any of the program's
// rules. It takes only the promised deadlines from the program's answers. Several times the audit then asks every
// reader, through HTTP, about every month so far.
//
// The steps come from the pack, so a new move is covered without being named. A new reader is a row of the table in
// readers_test.go. The machines never collide on one record, which is the subject of package pairs.
//
// `make audit` plays more offices than the gates do.
package audit
