// Package statute reads a text of law from a Word file or from a PDF's lines, and cuts it into articles. It changes no
// word. What it finds out about the text is a proposal, which a person confirms.
package statute

// Article is a numbered article. In a text without articles, and in a preamble or an annex, it is the part under a
// heading.
type Article struct {
	Number  string `json:"number,omitempty" doc:"Such as 16 or 16a. Absent if the part is no article."`
	Heading string `json:"heading,omitempty"`
	Text    string `json:"text" doc:"Its paragraphs, each on one line."`
}
