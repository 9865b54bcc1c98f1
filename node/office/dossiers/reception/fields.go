package reception

// ProceduresByField returns the codes of all procedures, by the name of their field of work. What the province or the
// office says about a procedure's field replaces what the program ships.
func (d *Desk) ProceduresByField() (map[string][]string, error) {
	list, own, err := d.inForce(d.day(d.Now().UnixMilli()))
	if err != nil {
		return nil, err
	}
	fields := list.Fields()
	for _, o := range own {
		if o.Field != "" {
			fields[o.Code] = o.Field
		}
	}
	byField := map[string][]string{}
	for code, field := range fields {
		if field != "" {
			byField[field] = append(byField[field], code)
		}
	}
	return byField, nil
}
