// Package fields reads and writes the values of records with Go types.
//
// Code that learns a field's name from the pack converts it, as in fields.Text(c.StatusField).Get(record.Values).
//
// A feature declares each of its collections once, as a struct whose tags name the pack's fields:
//
//	var notices = fields.Declare[struct {
//		fields.Collection
//		Batch     fields.Text `field:"Dot"`
//		Withdrawn fields.Flag `field:"DaRut"`
//	}]("province_notices", "notices")
//
// It then reads with notices.Batch.Get(record.Values) and writes with notices.Batch.Set(id), so the compiler catches a
// misspelt name or a value of the wrong type. The feature's test calls [Collection.Check], which holds every declared
// field to the pack.
package fields
