package schema

// FeeFields names the fields of a record's fee. The day's cash adds up every collection that has them.
type FeeFields struct {
	Amount  string `yaml:"amount"`  // in đồng
	Paid    string `yaml:"paid"`    // when it was paid; a record without this has paid nothing
	Officer string `yaml:"officer"` // the name of the officer who took it

	// The others may be empty.
	Receipt   string `yaml:"receipt"`   // the number of the electronic receipt
	Exemption string `yaml:"exemption"` // why nothing is charged
	Copies    string `yaml:"copies"`    // how many copies are charged for
	Pages     string `yaml:"pages"`     // how many pages each of them has
}

func (v *verifier) fee(key string, fee *FeeFields, fields map[string]*Field) {
	if fee == nil {
		return
	}
	v.named(fields, fee.Amount, key+".amount", Integer)
	v.named(fields, fee.Paid, key+".paid", Datetime)
	v.named(fields, fee.Officer, key+".officer", Text)
	v.optional(fields, fee.Receipt, key+".receipt", Text)
	v.optional(fields, fee.Exemption, key+".exemption", Text, Code)
	v.optional(fields, fee.Copies, key+".copies", Integer)
	v.optional(fields, fee.Pages, key+".pages", Integer)
	if f := fields[fee.Paid]; f != nil {
		v.want(f.Filter && f.Sortable, key+".paid",
			"a day's payments are found by it; say filter: true and sortable: true at the field %s", f.Name)
	}
}
