package authority

import "github.com/vungxa/vungxa/node/province"

// List returns every commune of the national list, under the name that its office has today.
func (d *Desk) List() ([]province.Standing, error) {
	all, err := d.Desk.List()
	if d.cfg.Pack == nil {
		return all, err
	}
	changed := d.cfg.Pack().Successors.Communes
	for i, commune := range all {
		all[i].Name = changed.PartName(commune.Code, commune.Name)
	}
	return all, err
}
