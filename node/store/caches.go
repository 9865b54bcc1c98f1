package store

// EmptyCaches does nothing.
//
// Deprecated: The caches have a fixed size, and Badger offers no way to empty them.
func (s *Store) EmptyCaches() {}
