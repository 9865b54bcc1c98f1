package usbdrive

import "github.com/vungxa/vungxa/node/base/jsontype"

// StickPlaces lists the USB drives that are plugged in, and the devices that they can be written for.
type StickPlaces struct {
	Sticks  jsontype.List[StickPlace]  `json:"sticks"`
	Readers jsontype.List[StickReader] `json:"readers" doc:"The devices that can be written for."`
	Ready   bool                       `json:"ready" doc:"This device's certificate names a key for bundles, so it can read them."`
}

// StickPlace is a mounted USB drive or other removable disk.
type StickPlace struct {
	Path  string `json:"path"`
	Label string `json:"label"`
	Free  int64  `json:"free" doc:"Bytes."`
}

// StickReader is a device to which data can be sent by USB drive.
type StickReader struct {
	Device    string `json:"device"`
	Name      string `json:"name"`
	Role      string `json:"role" enum:"box,laptop,province"`
	Connected bool   `json:"connected"`
	Proposed  bool   `json:"proposed" doc:"A USB drive is for it: no connection reaches it, or connections reach all. Where there are many, none is."`
	Key       bool   `json:"key" doc:"Its certificate names a key for bundles."`
	Carried   uint64 `json:"carried" doc:"Saves that are on their way to it and not known to have arrived."`

	Commune    string `json:"commune,omitempty" doc:"The code of an office's machine's commune."`
	UsesDrives bool   `json:"uses_drives,omitempty" doc:"It has sent a USB drive here before."`
}

// StickContents lists the bundles on a USB drive.
type StickContents struct {
	Path  string                   `json:"path"`
	Free  int64                    `json:"free" doc:"Bytes."`
	Note  *jsontype.Label          `json:"note,omitempty" doc:"A warning: this is the machine's own disk."`
	Files jsontype.List[StickFile] `json:"files"`
	Asks  jsontype.List[string]    `json:"asks,omitempty" doc:"Communes whose requests to join this province are on it."`
}

// StickFile describes a bundle on a USB drive.
type StickFile struct {
	Name       string                        `json:"name"`
	Size       int64                         `json:"size" doc:"Bytes."`
	ModifiedMS int64                         `json:"modified_ms" doc:"By the clock of the machine that wrote it."`
	State      string                        `json:"state" enum:"ready,taken,waiting,no-room,refused,ours,arrived,foreign,partial,short,altered,unknown,irregular,stranger,unread,stuck"`
	Says       jsontype.Label                `json:"says" doc:"What that means, and what to do."`
	By         string                        `json:"by" doc:"Name of the device that wrote it, where that can be read."`
	To         jsontype.List[string]         `json:"to" doc:"Names of its readers, of one that was written here."`
	Readers    int                           `json:"readers" doc:"0: unknown."`
	Part       uint64                        `json:"part" doc:"From 1; 0: unknown."`
	Last       bool                          `json:"last" doc:"No part follows."`
	Entries    uint64                        `json:"entries" doc:"Saves in it, by the word of the device that wrote it."`
	Refused    jsontype.List[jsontype.Label] `json:"refused" doc:"Why something of it was not taken."`
}

// StickOrder is a request to sync with a USB drive.
type StickOrder struct {
	Path string   `json:"path" minLength:"1" maxLength:"4096"`
	To   []string `json:"to" maxItems:"64" nullable:"false" doc:"Devices to write for, beside those whose bundles are on it."`
	GoOn bool     `json:"go_on,omitempty" doc:"Write only what had no room on the last USB drive."`
}

// StickSwapped is the result of a sync with a USB drive: what was imported and what was written.
type StickSwapped struct {
	Path     string                      `json:"path"`
	Files    jsontype.List[StickFile]    `json:"files" doc:"What the USB drive brought."`
	Entries  int                         `json:"entries" doc:"Saves that were taken in."`
	Receipts int                         `json:"receipts" doc:"Receipts that were."`
	Written  jsontype.List[StickWritten] `json:"written"`
}

// StickWritten describes what was written to a USB drive for one recipient.
type StickWritten struct {
	Device  string                `json:"device"`
	Name    string                `json:"name"`
	Files   jsontype.List[string] `json:"files"`
	Bytes   int64                 `json:"bytes"`
	Entries uint64                `json:"entries"`
	// Attachments are counted where their last piece is written.
	Attachments int                               `json:"attachments" doc:"How many are in it to their end."`
	More        bool                              `json:"more" doc:"There was no room for all."`
	Problem     jsontype.Optional[jsontype.Label] `json:"problem"`
	Withheld    jsontype.List[jsontype.Label]     `json:"withheld,omitempty" doc:"Why some saves were left out although there was room."`
	// ReadOnly doesn't prevent importing from the drive.
	ReadOnly bool `json:"read_only" doc:"The USB drive can't be written on."`
}
