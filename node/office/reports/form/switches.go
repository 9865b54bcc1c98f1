package form

import "slices"

// Switches returns the columns, the rows and the cells outside tables that have a sum which can be switched off.
func (f *Form) Switches() (lines []*Line) {
	s, seen := f.rules(), map[string]bool{"": true}
	added := slices.DeleteFunc(f.Inputs(nil), func(in *Input) bool { return in.Kind != Number })
	for _, r := range s.formulas {
		if s.natures[r].rule.added() {
			added = append(added, s.describe(r))
		}
	}
	for _, axis := range []Axis{Column, Row, OneCell} {
		for _, in := range added {
			if key := in.Key(axis); !seen[key] && !in.Hidden && (axis != OneCell || in.Table == nil) {
				seen[key] = true
				lines = append(lines, &Line{Key: key, Axis: axis, Table: in.Table, Texts: f.textsOf(in, axis)})
			}
		}
	}
	return lines
}

// SwitchedOff returns the form for a total in which the lines with these keys aren't added up.
func (f *Form) SwitchedOff(keys []string) *Form {
	if len(keys) == 0 {
		return f
	}
	changed := f.clone()
	changed.asSent, changed.off = f, map[string]bool{}
	for _, key := range keys {
		changed.off[key] = true
	}
	for _, in := range changed.inputs {
		if in.Kind == Number && changed.isSwitchedOff(in) {
			in.setType(TypeRate)
		}
	}
	return changed
}

func (f *Form) isSwitchedOff(in *Input) bool {
	return f.off != nil && (f.off[in.Key(Column)] || f.off[in.Key(Row)] || f.off[in.Key(OneCell)])
}

// clone returns a copy of the form whose inputs may be changed.
func (f *Form) clone() *Form {
	copied := *f
	copied.inputs = make([]*Input, len(f.inputs))
	for i, in := range f.inputs {
		copied.inputs[i] = new(*in)
	}
	return &copied
}
