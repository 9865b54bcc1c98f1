package compat

import (
	"fmt"
	"go/constant"
	"go/token"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// declarations returns a package's exported declarations as Go source without function bodies. An unexported type is
// included if they mention it. An internal type that has an alias is written as if the alias declared it.
func declarations(pkg *types.Package, aliases aliases) string {
	w := sourceWriter{pkg: pkg, imports: map[string]string{}, aliases: aliases}
	written := map[string]string{}
	queue := slices.DeleteFunc(pkg.Scope().Names(), func(name string) bool { return !token.IsExported(name) })
	for ; len(queue) > 0; queue = queue[1:] {
		if name := queue[0]; written[name] == "" {
			written[name] = w.resolve(w.object(pkg.Scope().Lookup(name)))
			queue = append(queue, w.typesIn(written[name])...)
		}
	}
	var source strings.Builder
	fmt.Fprintf(&source, "package %s\n", pkg.Name())
	for _, name := range slices.Sorted(maps.Keys(w.imports)) {
		fmt.Fprintf(&source, "import %s %q\n", name, w.imports[name])
	}
	for _, name := range slices.Sorted(maps.Keys(written)) {
		source.WriteString(written[name] + "\n")
	}
	return generatedName.ReplaceAllString(source.String(), "_")
}

// generatedName matches what the compiler calls the unnamed results of some functions.
var generatedName = regexp.MustCompile(`#rv\d+`)

type sourceWriter struct {
	pkg     *types.Package
	imports map[string]string // paths by local name
	aliases aliases
}

// aliases has the alias under which other modules know an internal type, by that type's text from [markPackage].
type aliases map[string]*types.TypeName

// add records a package's aliases of internal types. Of two aliases of one type, the first counts.
func (a aliases) add(pkg *types.Package) {
	for _, name := range pkg.Scope().Names() {
		alias, isType := pkg.Scope().Lookup(name).(*types.TypeName)
		if !isType {
			continue
		}
		if t := aliasedType(alias); t != nil && isInternal(t.Obj().Pkg()) && a[markedName(t)] == nil {
			a[markedName(t)] = alias
		}
	}
}

// aliasedType returns the named type that an alias renames. It returns nil for any other object.
func aliasedType(object types.Object) *types.Named {
	alias, isAlias := object.Type().(*types.Alias)
	if !isAlias || alias.Obj() != object {
		return nil
	}
	t, isNamed := alias.Rhs().(*types.Named)
	if !isNamed || t.TypeArgs().Len() != alias.TypeParams().Len() {
		return nil
	}
	return t.Origin()
}

func isInternal(pkg *types.Package) bool {
	return pkg != nil && strings.Contains(pkg.Path()+"/", "/internal/")
}

// markPackage is a types.Qualifier whose output [sourceWriter.resolve] replaces.
func markPackage(pkg *types.Package) string { return "«" + pkg.Name() + " " + pkg.Path() + "»" }

func markedName(t *types.Named) string { return markPackage(t.Obj().Pkg()) + "." + t.Obj().Name() }

var marked = regexp.MustCompile(`«(\w+) (\S+?)»\.(\w+)`)

// resolve replaces the marked names in a declaration by those that this package's file can use.
func (w sourceWriter) resolve(declaration string) string {
	return marked.ReplaceAllStringFunc(declaration, func(text string) string {
		if alias := w.aliases[text]; alias != nil && (alias.Exported() || alias.Pkg() == w.pkg) {
			return w.qualify(alias.Pkg().Name(), alias.Pkg().Path()) + alias.Name()
		}
		parts := marked.FindStringSubmatch(text)
		return w.qualify(parts[1], parts[2]) + parts[3]
	})
}

var identifier = regexp.MustCompile(`\w+`)

// typesIn returns the words of a declaration that name types of the package.
func (w sourceWriter) typesIn(declaration string) []string {
	return slices.DeleteFunc(identifier.FindAllString(declaration, -1), func(word string) bool {
		_, isType := w.pkg.Scope().Lookup(word).(*types.TypeName)
		return !isType
	})
}

// qualify returns the prefix for a package's names. It imports the package under a name that nothing else has.
func (w sourceWriter) qualify(name, path string) string {
	if path == w.pkg.Path() {
		return ""
	}
	for w.pkg.Scope().Lookup(name) != nil || w.imports[name] != "" && w.imports[name] != path {
		name += "_"
	}
	w.imports[name] = path
	return name + "."
}

func (w sourceWriter) typ(t types.Type) string { return types.TypeString(t, markPackage) }

func (w sourceWriter) object(object types.Object) string {
	if c, ok := object.(*types.Const); ok {
		return w.constant(c)
	}
	if t, ok := object.Type().(*types.Named); ok && t.Obj() == object {
		return w.namedType(t)
	}
	if t := aliasedType(object); t != nil && isInternal(t.Obj().Pkg()) && w.aliases[markedName(t)] == object {
		return w.namedType(t)
	}
	if f, ok := object.(*types.Func); ok && f.Signature().TypeParams() != nil {
		return types.ObjectString(f, markPackage) + " {}" // the type checker insists on a body here
	}
	return types.ObjectString(object, markPackage)
}

func (w sourceWriter) constant(c *types.Const) string {
	basic := c.Type().Underlying().(*types.Basic)
	value := c.Val().ExactString()
	switch {
	case basic.Info()&types.IsFloat != 0:
		value = constant.Num(c.Val()).ExactString() + ".0 / " + constant.Denom(c.Val()).ExactString()
	case basic.Kind() == types.UntypedRune:
		r, _ := constant.Int64Val(c.Val())
		value = strconv.QuoteRune(rune(r))
	}
	if basic.Info()&types.IsUntyped != 0 {
		return fmt.Sprintf("const %s = %s", c.Name(), value)
	}
	return fmt.Sprintf("const %s %s = %s", c.Name(), w.typ(c.Type()), value)
}

func (w sourceWriter) namedType(t *types.Named) string {
	var definition string
	if s, ok := t.Underlying().(*types.Struct); ok {
		definition = w.structure(s)
	} else {
		definition = w.typ(t.Underlying())
	}
	var methods []string
	for m := range t.Methods() {
		if m.Exported() {
			receiver, signature := w.typ(m.Signature().Recv().Type()), strings.TrimPrefix(w.typ(m.Type()), "func")
			methods = append(methods, fmt.Sprintf("\nfunc (%s) %s%s", receiver, m.Name(), signature))
		}
	}
	slices.Sort(methods)
	return "type " + w.typ(t) + " " + definition + strings.Join(methods, "")
}

// structure keeps only one thing of a struct's unexported fields: whether they make it incomparable.
func (w sourceWriter) structure(s *types.Struct) string {
	var fields strings.Builder
	incomparable := false
	for f := range s.Fields() {
		switch {
		case f.Embedded():
			fmt.Fprintf(&fields, "\t%s\n", w.typ(f.Type()))
		case f.Exported():
			fmt.Fprintf(&fields, "\t%s %s\n", f.Name(), w.typ(f.Type()))
		case !types.Comparable(f.Type()):
			incomparable = true
		}
	}
	if incomparable {
		fields.WriteString("\t_ func()\n")
	}
	return "struct {\n" + fields.String() + "}"
}
