package reports

import "sync"

// cache keeps the last result of each costly step, so that typing into a report doesn't read its
// template and the registers again. What it holds is never changed.
type cache struct{ steps sync.Map }

type result struct {
	key   string
	value any
}

func cached[T any](c *cache, step, key string, compute func() (T, error)) (T, error) {
	if last, ok := c.steps.Load(step); ok && last.(result).key == key {
		return last.(result).value.(T), nil
	}
	value, err := compute()
	if err == nil {
		c.steps.Store(step, result{key, value})
	}
	return value, err
}
