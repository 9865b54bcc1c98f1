package compat

import (
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/testkit/compat/outline"
)

const apiPrefix = "/api/v0"

var (
	manualPages = []string{"CHANGELOG.md", "docs/*.md", "docs/*/*.md"}
	// inManual matches a route in a code span. Its groups are the method, the prefix and the rest of the path.
	inManual  = lazyregexp.New("`(?:(GET|POST|PUT|PATCH|DELETE)\\s+)?(" + apiPrefix + ")?(/[^`?\\s]+)[^`]*`")
	inProgram = lazyregexp.New(`"/?` + apiPrefix[1:] + `(/[^"?]+)`)
	parameter = lazyregexp.New(`\{[^}]*\}`)
)

// promisedRoutes returns the names of those routes that the repository's manual names or its programs call.
func promisedRoutes(repository fs.FS, routes *outline.Item) ([]string, error) {
	named, err := namedRoutes(repository, routes)
	if err != nil {
		return nil, err
	}
	called, err := calledRoutes(repository, routes)
	return append(named, called...), err
}

// namedRoutes fails if the manual names a route that doesn't exist, since the route that it means would go unprotected.
func namedRoutes(repository fs.FS, routes *outline.Item) ([]string, error) {
	var names []string
	for _, pattern := range manualPages {
		pages, err := fs.Glob(repository, pattern)
		if err != nil {
			return nil, err
		}
		for _, page := range pages {
			text, err := fs.ReadFile(repository, page)
			if err != nil {
				return nil, err
			}
			for _, m := range inManual.FindAllStringSubmatch(string(text), -1) {
				method, prefix, address := m[1], m[2], strings.Replace(m[3], "RECORD", "collections/{c}/records/{id}", 1)
				if method == "" && prefix == "" {
					continue // It may be the path of a file.
				}
				found := findRoutes(routes, func(m, a string) bool {
					return (method == "" || m == method) && a == parameter.ReplaceAllString(address, "{}")
				})
				if len(found) == 0 {
					return nil, fmt.Errorf("%s names %s, which is no route", page, m[0])
				}
				names = append(names, found...)
			}
		}
	}
	return names, nil
}

// calledRoutes counts a route as called if a string has its address up to a parameter, which the caller appends.
func calledRoutes(repository fs.FS, routes *outline.Item) ([]string, error) {
	var names []string
	err := fs.WalkDir(repository, ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && file != "." && (entry.Name() == "node_modules" || entry.Name()[0] == '.'):
			return fs.SkipDir
		case entry.IsDir() || path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go"):
			return nil
		}
		text, err := fs.ReadFile(repository, file)
		for _, m := range inProgram.FindAllStringSubmatch(string(text), -1) {
			called := strings.TrimSuffix(m[1], "/")
			names = append(names, findRoutes(routes, func(_, address string) bool {
				return address == called || strings.HasPrefix(address, called+"/{}")
			})...)
		}
		return err
	})
	return names, err
}

// findRoutes returns the names of the routes that match. An address has no prefix, and {} for each parameter.
func findRoutes(routes *outline.Item, matches func(method, address string) bool) []string {
	return slices.DeleteFunc(slices.Collect(maps.Keys(routes.Children)), func(name string) bool {
		method, address, isRoute := strings.Cut(name, ":"+apiPrefix)
		return !isRoute || !matches(method, parameter.ReplaceAllString(address, "{}"))
	})
}
