package auth

import "slices"

// Put adds an officer without roles, or renames the one with that handle.
//
// Deprecated: use [Auth.Follow]. A node calls it with the office's list of officers, which undoes Put.
func (a *Auth) Put(id, name string) error {
	return a.follow(func() []Officer {
		list := a.officers()
		i, known := a.find(id)
		if !known {
			list = slices.Insert(list, i, Officer{ID: id})
		}
		list[i].Name = name
		return list
	})
}

// Retain removes every officer who is not in ids, with their password and sessions.
//
// Deprecated: use [Auth.Follow].
func (a *Auth) Retain(ids []string) error {
	return a.follow(func() []Officer {
		return slices.DeleteFunc(a.officers(), func(o Officer) bool { return !slices.Contains(ids, o.ID) })
	})
}
