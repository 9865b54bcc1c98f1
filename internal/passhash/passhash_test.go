package passhash

import (
	"io/fs"
	"os"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/crypto/argon2"
)

func TestKeyIsArgon2Itself(t *testing.T) {
	if reflect.ValueOf(Key).Pointer() != reflect.ValueOf(argon2.IDKey).Pointer() {
		t.Error("Key isn't argon2.IDKey")
	}
}

// mayReplaceKey matches a file of this package, an import of it under another name, and any use of Key but a call.
var mayReplaceKey = regexp.MustCompile(`(?m)^package passhash|^(\t|import )[\w.]+ ".*/passhash"|passhash\.Key[^(]`)

// No flag, variable or file can weaken a program that has no code to replace Key. This reads every source file,
// whatever its build tags.
func TestOnlyTestsReplaceKey(t *testing.T) {
	var found []string
	root, generated := os.DirFS("../.."), []string{".git", "bin", "var", "dist", "node_modules"}
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains(generated, entry.Name()):
			return fs.SkipDir
		case path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		content, err := fs.ReadFile(root, name)
		source := string(content)
		if strings.Contains(source, "QuickPasswords") ||
			strings.Contains(source, "passhash") && mayReplaceKey.MatchString(source) {
			found = append(found, name)
		}
		return err
	})
	want := []string{"internal/passhash/passhash.go", "node/testkit/passwords.go"}
	if err != nil || !slices.Equal(found, want) {
		t.Errorf("%q may replace Key, %v; want only %q", found, err, want)
	}
}
