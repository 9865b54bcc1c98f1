package households

// Roll says who lives where on one day, and what the office knows of them. Package benefits makes it, so that poverty
// has one rule. It is shared, and must not be changed.
type Roll struct {
	Round int // the year of the poverty review in force; 0 if there is none
	// Homes and People have every record by its ID. One that was merged leads to the one that counts, whose ID differs.
	// People lacks those who were erased.
	Homes  map[ID]*Home
	People map[ID]*Person
	// Unlisted has today's hamlets that no list of residents covers.
	Unlisted []string
	// Unplaced has the hamlet, or "", of each poor or near-poor household that a list names and the copy lacks.
	Unplaced []string
}

// Home is a household of a [Roll].
type Home struct {
	ID      ID
	Head    string    // the name in its record
	Hamlet  string    // the code of today's hamlet
	Headed  *Person   // the resident who is that head, living or not; nil if none is found
	Class   Class     // empty if no list covers its hamlet
	Maybe   []Class   // the classes that no list rules out
	Members []*Person // who live here
}

// Person is a resident of a [Roll], with all records that were merged into hers.
type Person struct {
	ID        ID
	Name      string
	Born      Born
	Sex       string
	Hamlet    string // the code of today's hamlet; her household's if her record has none
	Household ID
	Status    Status        // Died also while a death that a list notes isn't confirmed
	Age       int           // -1 if it is unknown
	Paid      []PaymentKind // this month; nil if nothing is known, and empty if a list shows that she gets nothing
	MaybePaid []PaymentKind // by a row that may be hers, or because no list covers that kind
}

// LivesHere reports whether she counts.
func (p *Person) LivesHere() bool { return p.Status == Present }
