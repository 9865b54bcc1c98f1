// Package templates makes Word files from records, and keeps the templates that they are made from.
//
// Package docx does the filling, and package stock builds the templates that come with the program. This package says
// what each placeholder stands for, chooses a template, and reads the records through the caller's own rights.
//
// # Placeholders
//
// The catalogue of a register (catalogue.go) is the one definition of its placeholders. It fills templates, finds the
// unknown placeholders in an upload, and is the list on the page. Names are compared without accents, capitals and
// spaces, and a field's label works as well as its name. A value that is missing becomes a dotted gap, and an unknown
// placeholder stays as it was typed.
//
// # Outgoing documents
//
// A file is about one record, its subject. A record of the outgoing register only supplies the formal parts, such as
// number, date, signer and recipients (formal.go), and its subject is the record that it answers. A template for
// petitions therefore works both on a petition and on the outgoing document that answers one.
//
// # Storage
//
// An uploaded template is a record that names its file by a digest, and the file is cut into further records. Both are
// synced and backed up like all others. A province keeps its templates in its own scope, and sends copies to communes
// through package downlink.
package templates
