package store

// UpdateEach calls write with each item in order, in as many transactions as they need. Use it wherever the number of
// items grows with the data. One item may write up to half of what a transaction takes.
//
// After an error or a crash, the writes of some leading items are stored, and each item's are whole.
func UpdateEach[T any](s *Store, items []T, write func(*Tx, T) error) (err error) {
	for err == nil && len(items) > 0 {
		err = s.Update(func(tx *Tx) (err error) {
			for ; err == nil && len(items) > 0 && tx.Full() < 0.5; items = items[1:] {
				err = write(tx, items[0])
			}
			return err
		})
	}
	return err
}
