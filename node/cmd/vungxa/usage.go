package main

import (
	"cmp"
	"errors"
	"os"
	"reflect"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
)

// newParser reads the command line; its help is in the console's language.
func newParser(c *console, more ...kong.Option) *kong.Kong {
	description := node.Text{
		VI: "Vùng Xa: nút cho văn phòng xã, làm việc được cả khi mất mạng.",
		EN: "Vùng Xa: an offline-first node for the commune office.",
	}
	options := []kong.Option{
		kong.Name("vungxa"), kong.Description(c.text(description)), kong.UsageOnError(), kong.Bind(c),
		kong.NamedMapper("path", pathMapper(nil)),
		kong.NamedMapper("existingfile", pathMapper(func(i os.FileInfo) bool { return !i.IsDir() })),
		kong.NamedMapper("existingdir", pathMapper(os.FileInfo.IsDir)),
		kong.Help(c.printHelp), kong.ExplicitGroups(c.helpGroups()), kong.Resolvers(kong.ResolverFunc(fromEnvironment)),
	}
	parser := kong.Must(&cli{}, append(options, more...)...)
	if !c.english {
		inVietnamese(parser.Model.Node)
	}
	fillHelp(parser.Model.Node, level.Province)
	return parser
}

// parserFor returns a parser for these arguments. If they begin with a command, it leaves out the other commands,
// whose flags take time to build and would hold 2 MB while a node runs. Only the command help needs them.
func parserFor(c *console, args []string) *kong.Kong {
	var others []string
	named := false
	for field := range reflect.TypeFor[cli]().Fields() {
		if _, isCommand := field.Tag.Lookup("cmd"); !isCommand {
			continue
		}
		if len(args) > 0 && args[0] == cmp.Or(field.Tag.Get("name"), strings.ToLower(field.Name)) {
			named = true
		} else {
			others = append(others, field.Name)
		}
	}
	if !named || args[0] == "help" {
		return newParser(c)
	}
	return newParser(c, kong.IgnoreFields(`^cli\.(`+strings.Join(others, "|")+`)$`))
}

// withVersionFlag turns a leading --version into the command. It can't be a flag of the root, because "update sign"
// has one of the same name.
func withVersionFlag(args []string) []string {
	if len(args) > 0 && args[0] == "--version" {
		return append([]string{"version"}, args[1:]...)
	}
	return args
}

// Environment variables that stand in for flags.
const (
	dirVariable      = "VUNGXA_DIR"
	logLevelVariable = "VUNGXA_LOG_LEVEL"
)

// fromEnvironment returns the value of a flag that the command line has left out, or nil.
func fromEnvironment(_ *kong.Context, parent *kong.Path, flag *kong.Flag) (any, error) {
	var value string
	switch {
	case flag.Name == "log-level":
		value = os.Getenv(logLevelVariable)
	case flag.Name == "dir" && takesNodeDirectory(parent.Node()):
		value = os.Getenv(dirVariable)
	}
	if value == "" {
		return nil, nil
	}
	return value, nil
}

// takesNodeDirectory reports whether a command's --dir is a node's. The demo and the benchmarks make their own nodes.
func takesNodeDirectory(command *kong.Node) bool {
	top, _, _ := strings.Cut(command.Path(), " ")
	return top != "demo" && top != "bench"
}

// announceDirectory says which directory a command works on, unless its command line names it.
func (c *console) announceDirectory(parsed *kong.Context, dir string) {
	for _, step := range parsed.Path {
		if step.Flag != nil && step.Flag.Name == "dir" && !step.Resolved {
			return
		}
	}
	if os.Getenv(dirVariable) != "" {
		c.warn("Thư mục của nút: %s (theo VUNGXA_DIR).", "The node's directory: %s (from VUNGXA_DIR).", dir)
		return
	}
	c.warn("Thư mục của nút: %s (hộp của bản chạy thử). Chọn thư mục khác bằng --dir hoặc VUNGXA_DIR.",
		"The node's directory: %s (the demo's box). Choose another with --dir or VUNGXA_DIR.", dir)
}

// AfterApply is called by the parser.
func (r importCmd) AfterApply(parsed *kong.Context, c *console) error {
	c.announceDirectory(parsed, r.Dir)
	return nil
}

// AfterApply is called by the parser.
func (r exportCmd) AfterApply(parsed *kong.Context, c *console) error {
	c.announceDirectory(parsed, r.Dir)
	return nil
}

// inVietnamese puts the texts of the tags vi in the place of the English ones.
func inVietnamese(n *kong.Node) {
	for _, f := range n.Flags {
		f.Help = vietnameseOf(f.Value)
	}
	for _, p := range n.Positional {
		p.Help = vietnameseOf(p)
	}
	for _, child := range n.Children {
		child.Help = child.Tag.Get("vi")
		inVietnamese(child)
	}
}

func vietnameseOf(v *kong.Value) string {
	if v.Name == "help" { // kong's own
		return "Hiện phần trợ giúp này."
	}
	return v.Tag.Get("vi")
}

// pathMapper reads a path; where fits is given, there is something there that does.
// An empty one is refused: it would be the directory that someone happens to be in.
func pathMapper(fits func(os.FileInfo) bool) kong.MapperFunc {
	var decode kong.MapperFunc
	decode = func(ctx *kong.DecodeContext, target reflect.Value) error {
		var path string
		if err := ctx.Scan.PopValueInto("path", &path); err != nil {
			return err
		}
		name := ctx.Value.ShortSummary()
		if path == "" {
			return node.Errorf(node.Invalid, "%s trống: hãy viết một đường dẫn.", "%s is empty: write a path", name)
		}
		path = kong.ExpandPath(path)
		if fits != nil {
			info, err := drivefs.Place(path).Stat(path)
			if err != nil {
				return node.Errorf(node.NotFound, "%s: không mở được %w. Hãy xem lại đường dẫn, hoặc thiết bị đã được gắn chưa.",
					"%s: %w; check the path, and whether its disk is mounted", name, err)
			}
			if !fits(info) && info.IsDir() {
				return node.Errorf(node.Invalid, "%s: %s là thư mục, còn ở đây cần một tệp.", "%s: %s is a directory; give a file", name, path)
			}
			if !fits(info) {
				return node.Errorf(node.Invalid, "%s: %s là tệp, còn ở đây cần một thư mục.", "%s: %s is a file; give a directory", name, path)
			}
		}
		if target.Kind() == reflect.Slice {
			target.Set(reflect.Append(target, reflect.ValueOf(path)))
			if ctx.Value.Flag == nil && ctx.Scan.Peek().IsValue() { // A flag is repeated for each path.
				return decode(ctx, target)
			}
			return nil
		}
		target.SetString(path)
		return nil
	}
	return decode
}

// mistakes are kong's sentences about a command line, and ours in Vietnamese.
var mistakes = []struct {
	kong *lazyregexp.Regexp
	vi   string
}{
	{lazyregexp.New(`^missing flags: (.*)$`), "Thiếu tùy chọn: $1"},
	{lazyregexp.New(`^unexpected argument (.*?), did you mean (?:one of )?(.*)\?$`), "Không hiểu đối số $1. Có phải ý bạn là $2?"},
	{lazyregexp.New(`^unexpected argument (.*)$`), "Không hiểu đối số $1."},
	{lazyregexp.New(`^unknown flag (.*?), did you mean (?:one of )?(.*)\?$`), "Không có tùy chọn $1. Có phải ý bạn là $2?"},
	{lazyregexp.New(`^unknown flag (.*)$`), "Không có tùy chọn $1."},
	{lazyregexp.New(`^expected one of (.*?)(?:, \.\.\.)?$`), "Hãy nói cần làm gì, chẳng hạn $1."},
	{lazyregexp.New(`^expected "(.*)"$`), "Thiếu đối số $1."},
	{lazyregexp.New(`^missing positional arguments (.*)$`), "Thiếu đối số $1."},
	{lazyregexp.New(`^(.*) must be one of (.*) but got (.*)$`), "$1 phải là một trong $2, không phải $3."},
	{lazyregexp.New(`^(.*): expected a valid \d+ bit u?int but got (.*)$`), "$1: cần một số nguyên, không phải $2."},
	{lazyregexp.New(`^(.*): expected an int but got (.*)$`), "$1: cần một số nguyên, không phải $2."},
	{lazyregexp.New(`^(.*): expected \S+ value but got .*$`), "$1: thiếu giá trị."},
	{lazyregexp.New(`^(.*): bool value must be .* but got (.*)$`), "$1 là tùy chọn bật/tắt, không nhận giá trị $2."},
	{lazyregexp.New(`^(.*) and (.*) can't be used together$`), "Không dùng $1 cùng $2."},
}

// misused says what is wrong with a command line, and where help is.
func misused(c *console, err error) string {
	command := "vungxa"
	if p := (*kong.ParseError)(nil); errors.As(err, &p) && p.Context.Selected() != nil {
		command = p.Context.Selected().FullPath()
	}
	said := err.Error()
	if e := (*node.Error)(nil); errors.As(err, &e) {
		said = c.text(e.Message)
	} else if !c.english {
		said = mistake(said)
	}
	return said + "\n" + c.text(node.Text{VI: "Trợ giúp: " + command + " --help", EN: "Help: " + command + " --help"})
}

func mistake(said string) string {
	for _, m := range mistakes {
		if m.kong.MatchString(said) {
			return m.kong.ReplaceAllString(said, m.vi)
		}
	}
	return said
}
