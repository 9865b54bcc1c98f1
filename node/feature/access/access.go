// Package access defines the events of the access log. Package api notices them, and package accesslog keeps them.
//
// An event names an officer, a kind of access and at most a record's id. It has no field for a search's text or for a
// record's values, so neither can end up in the log.
package access

// Digests is the collection in which a machine sends events to its province, and Keeper is the part that writes it.
// The generic routes of records don't serve it, because most officers may not read it.
const Digests, Keeper = "access", "access"

// Kind says what happened.
type Kind string

// The kinds of event.
const (
	SignIn       Kind = "sign-in"
	SignInFailed Kind = "sign-in-failed"
	Open         Kind = "open"     // a record was read or saved
	Search       Kind = "search"   // a page of a list was read, or a search was made
	Listed       Kind = "listed"   // a restricted record was part of a list
	Export       Kind = "export"   // a whole list was read, or a file was made of records
	Download     Kind = "download" // an attachment was read, or a slip was printed
	Refused      Kind = "refused"
	Lost         Kind = "lost" // events didn't fit into memory while the disk took no writes
)

// Reasons for a refusal. The name of a missing right is a reason too.
const (
	ReasonRestricted = "restricted" // the record is restricted
	ReasonField      = "field"      // the record is outside the officer's fields of work
	ReasonEnded      = "ended"      // the token was revoked, or the session's officer has left
)

// Event is one line of the access log.
type Event struct {
	AtMS       int64  `json:"at_ms" doc:"By the clock of the machine where it happened."`
	Kind       Kind   `json:"kind" enum:"sign-in,sign-in-failed,open,search,listed,export,download,refused,lost"`
	Officer    string `json:"officer,omitempty" doc:"A sign-in name, program:NAME or console:USER; absent: unknown."`
	Name       string `json:"name,omitempty" doc:"The officer's full name."`
	Operation  string `json:"operation,omitempty" doc:"The id of the API's operation, or the command."`
	Collection string `json:"collection,omitempty"`
	Record     string `json:"record,omitempty"`
	Restricted bool   `json:"restricted,omitempty" doc:"Only a few officers may see the record."`
	Reason     string `json:"reason,omitempty" doc:"Of a refusal: the missing right, restricted, field or ended."`
	Repeats    int    `json:"repeats,omitempty" doc:"How many further events like it this one stands for."`

	// OnScreen marks an export that a page may repeat whenever it refreshes. It isn't stored.
	OnScreen bool `json:"-"`
}

// IsRead reports whether the event is one that a page repeats whenever it refreshes what it shows.
func (e Event) IsRead() bool {
	return e.Kind == Open || e.Kind == Search || e.Kind == Listed || e.Kind == Download
}

// ForProvince reports whether the event is sent to the province too.
func (e Event) ForProvince() bool { return !e.IsRead() || e.Restricted }
