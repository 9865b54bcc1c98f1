package lint

import (
	"go/ast"
	"path"
	"regexp"
	"slices"
	"strings"
)

// testsWithoutTarget finds tests that nothing runs. The tiers find their tests by themselves, but one that needs the
// tag ondemand or Windows runs only if a recipe or a script names its package and selects it.
func testsWithoutTarget(t *Tree) []Finding {
	commands := recipesAndScripts(t)
	var found []Finding
	for f := range t.Tests {
		setting := "ondemand"
		if !f.builds(onlyWith("linux")) {
			setting = "GOOS=windows"
		} else if f.builds(onlyWithout("ondemand")) {
			continue
		}
		for _, declaration := range f.Go.Decls {
			test, ok := declaration.(*ast.FuncDecl)
			if !ok || test.Recv != nil || !strings.HasPrefix(test.Name.Name, "Test") || test.Name.Name == "TestMain" {
				continue
			}
			if !slices.ContainsFunc(commands, func(command string) bool {
				return strings.Contains(command, setting) && runsTest(command, f.Dir(), test.Name.Name)
			}) {
				found = append(found, f.at(test, "no target runs "+test.Name.Name, "add it to a target in tools/make"))
			}
		}
	}
	return found
}

// recipesAndScripts returns each command of make's recipes, and each script as a whole.
func recipesAndScripts(t *Tree) (commands []string) {
	for _, f := range t.Files {
		switch path.Ext(f.Path) {
		case ".sh":
			commands = append(commands, string(f.Data))
		case ".mk":
			joined := strings.NewReplacer("\\\n", " ", "$$", "$").Replace(string(f.Data))
			commands = slices.AppendSeq(commands, strings.Lines(joined))
		}
	}
	return commands
}

// runFlag captures the pattern of -run or -test.run, without its part for subtests.
var runFlag = regexp.MustCompile(`\s-(?:test\.)?run ['"]?([^'"/\s]+)`)

func runsTest(command, dir, name string) bool {
	if !slices.Contains(strings.Fields(command), "./"+dir) {
		return false
	}
	flags := runFlag.FindAllStringSubmatch(command, -1)
	// A script may keep the name in a variable.
	if len(flags) == 0 || strings.Contains(command, "="+name+"\n") {
		return true
	}
	return slices.ContainsFunc(flags, func(flag []string) bool {
		matches, err := regexp.MatchString(flag[1], name)
		return err == nil && matches
	})
}
