package main

import (
	"context"
	"encoding/json"

	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/keys/recoverysheet"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

type sheetCmd struct {
	New  sheetNew  `cmd:"" help:"Print a new recovery sheet for all machines of the office. From the first one on, they share passwords too." vi:"In tờ khôi phục mới cho mọi máy của văn phòng. Từ tờ đầu tiên, các máy dùng chung cả mật khẩu."`
	Code sheetCode `cmd:"" help:"Make the code that unlocks one other machine or its backup, with the office's sheet." vi:"Dùng tờ khôi phục của văn phòng để cấp mã mở một máy khác hoặc bản sao lưu của nó."`
}

type sheetNew struct {
	Dir  string `required:"" type:"path" help:"The directory of the office's main machine, which must be running." vi:"Thư mục của máy chính; nút phải đang chạy."`
	JSON bool   `help:"Print the recovery code as a JSON object." vi:"In mã khôi phục thành một đối tượng JSON."`
}

// Run shows a new sheet, and makes it the office's once it has been typed back.
func (s sheetNew) Run(ctx context.Context, c *console) error {
	running, err := requireRunning(s.Dir)
	if err != nil {
		return err
	}
	door, err := c.door(ctx, running, protection.ShareJob)
	if err != nil {
		return err
	}
	sheet, err := c.printSheet(s.JSON)
	if err != nil {
		return err
	}
	if err := door.Do(ctx, protection.ShareJob, sheet, nil, &protection.Acknowledged{}); err != nil || s.JSON {
		return err
	}
	c.say("Đây là tờ khôi phục của cả văn phòng. "+
		"Hãy giữ các tờ cũ: chúng vẫn cần cho bản sao lưu cũ và máy chưa đồng bộ.",
		"This is the whole office's sheet. "+
			"Keep the former ones: older backups and machines that haven't synced need them.")
	return nil
}

type sheetCode struct {
	Machine string `required:"" placeholder:"NAME" help:"The name or number of the machine to unlock." vi:"Tên hoặc mã của máy cần mở."`
	Dir     string `required:"" type:"path" help:"The directory of the office's main machine, which must be running." vi:"Thư mục của máy chính; nút phải đang chạy."`
	Request string `placeholder:"DIGITS" help:"The request that the machine or its backup shows; without it, the last one that it has sent." vi:"Mã yêu cầu mà máy đó hoặc bản sao lưu của nó hiện; không có thì dùng mã gửi gần nhất."`
	JSON    bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
}

// Run asks for an administrator's password and for the sheet, and prints the code.
func (s sheetCode) Run(ctx context.Context, c *console) error {
	running, err := requireRunning(s.Dir)
	if err != nil {
		return err
	}
	door, err := c.door(ctx, running, recoverysheet.CodeJob)
	if err != nil {
		return err
	}
	request := recoverysheet.CodeRequest{Machine: s.Machine, Request: s.Request}
	request.Sheet, err = c.askCredential("Mã trên tờ khôi phục của văn phòng: ",
		"The code on the office's recovery sheet: ")
	if err != nil {
		return err
	}
	var answer recoverysheet.MachineRecovery
	if err := door.Do(ctx, recoverysheet.CodeJob, request, nil, &answer); err != nil {
		return err
	}
	if s.JSON {
		return json.NewEncoder(c.out).Encode(answer)
	}
	if answer.Lost {
		c.warn("Máy này đã được báo mất. Đừng đọc mã cho ai mà bạn không biết rõ.",
			"This machine was reported lost. Don't read the code out to anyone whom you don't know.")
	}
	c.say("Mã mở %s một lần:\n\n    %s\n", "The code that unlocks %s once:\n\n    %s\n", answer.Machine, answer.Code)
	return nil
}

// showOfficeRequest says how to get a code for the key file in a directory, and reports whether its office has one.
func (c *console) showOfficeRequest(dir string) bool {
	request, _ := keyring.OfficeRequest(dir) // Whoever opens a damaged file reports it.
	if request != "" {
		c.warn("Đừng gõ tờ khôi phục của văn phòng ở đây. Máy chính dùng tờ đó để cấp mã cho mã yêu cầu này:\n%s",
			"Don't type the office's recovery sheet here. With it, the main machine makes a code for this request:\n%s",
			request)
	}
	return request != ""
}
