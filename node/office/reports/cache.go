package reports

import (
	"slices"
	"sync"
)

// cache keeps the last results of each costly step, so that typing into a report doesn't read its
// template and the registers again. What it holds is never changed.
type cache struct{ steps sync.Map }

type result struct {
	key   string
	value any
}

// holds reports whether a result is still right. One that depends on more than its key says so itself.
func (r result) holds() bool {
	watched, ok := r.value.(interface{ holds() bool })
	return !ok || watched.holds()
}

func cached[T any](c *cache, step, key string, compute func() (T, error)) (T, error) {
	return cachedAmong(c, 1, step, key, compute)
}

// cachedAmong is like cached, but keeps the n results of a step that were last used.
func cachedAmong[T any](c *cache, n int, step, key string, compute func() (T, error)) (value T, err error) {
	stored, _ := c.steps.Load(step)
	last, _ := stored.([]result)
	if i := slices.IndexFunc(last, func(r result) bool { return r.key == key && r.holds() }); i == 0 {
		return last[0].value.(T), nil
	} else if i > 0 {
		value, last = last[i].value.(T), slices.Concat(last[:i], last[i+1:])
	} else if value, err = compute(); err != nil {
		return value, err
	}
	c.steps.Store(step, append([]result{{key, value}}, last[:min(len(last), n-1)]...))
	return value, nil
}
