package online

// ProvinceLink reports whether what is saved on an office's machine reaches the province now.
type ProvinceLink struct {
	State   string `json:"state" enum:"connected,unanswered,down,unknown" doc:"unknown: the main machine doesn't say."`
	SinceMS int64  `json:"since_ms,omitempty" doc:"If it is down: the last contact, unless there was none."`
	Refuses bool   `json:"refuses,omitempty" doc:"It is connected, but some saves are refused."`
}
