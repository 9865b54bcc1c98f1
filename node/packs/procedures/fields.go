package procedures

// Fields returns each procedure's field of work, by its code. A replaced procedure has its successor's field.
func (l *List) Fields() map[string]string {
	fields := make(map[string]string, len(l.entries)+len(l.successors))
	for old, next := range l.successors {
		fields[old] = l.entries[l.byCode[next.Code]].field
	}
	for _, e := range l.entries {
		fields[e.code] = e.field
	}
	return fields
}
