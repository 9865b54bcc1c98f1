package main

import (
	"context"
	"encoding/json"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/s3"
	"github.com/vungxa/vungxa/node/server/objectstore"
)

type scansCmd struct {
	Use    scansUse    `cmd:"" help:"Keep the province's attachments in an S3-compatible bucket, and move the present ones there." vi:"Lưu tệp đính kèm của tỉnh trong một bucket tương thích S3, và chuyển các tệp hiện có sang đó."`
	Status scansStatus `cmd:"" help:"Say where the attachments are, and whether the bucket works." vi:"Cho biết tệp đính kèm đang ở đâu, và bucket có hoạt động không."`
	Check  scansCheck  `cmd:"" help:"Find attachments that the bucket has lost, and ask the offices for them again." vi:"Tìm các tệp mà bucket đã làm mất, và yêu cầu các xã gửi lại."`
}

type scansUse struct {
	Endpoint    string `required:"" placeholder:"URL" help:"The object store, such as https://s3.example.gov.vn." vi:"Địa chỉ kho đối tượng, ví dụ https://s3.example.gov.vn."`
	Bucket      string `required:"" placeholder:"NAME" help:"A bucket that exists." vi:"Một bucket đã có."`
	Region      string `default:"us-east-1" help:"The region in signatures." vi:"Vùng ghi trong chữ ký."`
	AccessKey   string `required:"" placeholder:"ID" help:"The access key." vi:"Khóa truy cập."`
	SecretStdin bool   `help:"Read the secret key from standard input." vi:"Đọc khóa bí mật từ đầu vào."`
	atMember
}

// Run tries the bucket, and begins the move.
func (u scansUse) Run(ctx context.Context, c *console) error {
	door, err := u.door(ctx, c, objectstore.JobUse)
	if err != nil {
		return err
	}
	bucket := s3.Bucket{Endpoint: u.Endpoint, Name: u.Bucket, Region: u.Region, AccessKey: u.AccessKey}
	if bucket.SecretKey, err = newAsker(c, u.SecretStdin).line("Khóa bí mật: ", "Secret key: "); err != nil {
		return err
	}
	var status objectstore.Status
	if err := door.Do(ctx, objectstore.JobUse, bucket, nil, &status); err != nil {
		return err
	}
	c.warn("Các tệp sẽ được chuyển dần; xem bằng `vungxa province scans status`. Hãy sao lưu máy chủ ngay: "+
		"chỉ các máy chủ và bản sao lưu mới có khóa để đọc bucket.",
		"The files move in the background; see `vungxa province scans status`. Back up the server now: "+
			"only the members and their backups have the key that reads the bucket.")
	return c.scans(status, u.JSON)
}

type scansStatus struct{ atMember }

// Run prints the status, and fails if the bucket can't be used.
func (s scansStatus) Run(ctx context.Context, c *console) error {
	door, err := s.door(ctx, c, objectstore.JobStatus)
	if err != nil {
		return err
	}
	var status objectstore.Status
	if err := door.Do(ctx, objectstore.JobStatus, struct{}{}, nil, &status); err != nil {
		return err
	}
	return c.scans(status, s.JSON)
}

func (c *console) scans(status objectstore.Status, asJSON bool) error {
	if asJSON {
		if err := json.NewEncoder(c.out).Encode(status); err != nil {
			return err
		}
	} else {
		if status.Endpoint == "" {
			c.say("Tỉnh không dùng kho đối tượng.", "The province uses no object store.")
		} else {
			c.say("Số tệp trong bucket %s ở %s: %d", "Files in the bucket %s at %s: %d",
				status.Bucket, status.Endpoint, status.Stored)
		}
		c.say("Số tệp trên đĩa của máy này: %d (%s)", "Files on this machine's disk: %d (%s)",
			status.Local, c.bytes(uint64(status.LocalBytes)))
	}
	if status.Problem != nil {
		return &node.Error{Code: node.Unavailable, Message: *status.Problem}
	}
	return nil
}

type scansCheck struct {
	Read bool `help:"Download and verify every file. Without it, only ask whether each exists." vi:"Tải về và kiểm tra từng tệp. Không có cờ này thì chỉ hỏi tệp còn hay không."`
	atMember
}

// Run checks the bucket, and fails if it has lost something.
func (k scansCheck) Run(ctx context.Context, c *console) error {
	door, err := k.door(ctx, c, objectstore.JobCheck)
	if err != nil {
		return err
	}
	var result objectstore.CheckResult
	if err := door.Do(ctx, objectstore.JobCheck, objectstore.CheckRequest{Read: k.Read}, nil, &result); err != nil {
		return err
	}
	if k.JSON {
		err = json.NewEncoder(c.out).Encode(result)
	} else {
		c.say("Số tệp đã kiểm tra: %d", "Files checked: %d", result.Checked)
	}
	if err == nil && result.Lost > 0 {
		err = node.Errorf(node.Damaged, "Số tệp bị mất hoặc hỏng: %d. Các xã sẽ gửi lại khi có kết nối.",
			"files missing or damaged: %d; the offices will send them again when they connect", result.Lost)
	}
	return err
}
