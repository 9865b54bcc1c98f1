package schema

// Book makes a register one that is kept by the year, and that a leader closes when the year is over.
type Book struct {
	Date  string   `yaml:"date"`  // the field that puts a record into a year
	Open  []string `yaml:"open"`  // statuses that the figures count as finished, but in which work goes on
	Later []string `yaml:"later"` // fields that may still be filled in after the closing, if they are empty
	// Printed is the book's prescribed form, where that differs from the register's printed list.
	Printed *Printed `yaml:"printed"`
}

func (v *verifier) book(key string, c *Collection, fields map[string]*Field) {
	b := c.Book
	if b == nil {
		return
	}
	v.want(c.CodeField != "" && c.Printed != nil, key, "a book has numbers and is printed; add code and printed")
	v.named(fields, b.Date, key+".date", Date, Datetime)
	if len(b.Open) > 0 {
		v.statuses(key+".open", c, fields, b.Open)
	}
	for _, name := range b.Later {
		v.named(fields, name, key+".later")
	}
	v.printed(key+".printed", b.Printed, fields)
}
