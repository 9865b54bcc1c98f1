# What administrators do. The program alone writes it, one record an act, and never again.
# It names officers and machines, and no citizens.

code_lists:
  ViecQuanTri:
    label: {vi: Việc quản trị, en: Audit events}
    source: Các việc mà chương trình ghi lại
    confidence: V
    items:
      - {code: found, label: {vi: Lập văn phòng hoặc máy chủ, en: Founded the office or the server}}
      - {code: invite-machine, label: {vi: Mời thêm máy, en: Invited a machine}}
      - {code: certify-machine, label: {vi: Nhận máy vào văn phòng, en: Took a machine into the office}}
      - {code: join, label: {vi: Kết nối văn phòng với tỉnh, en: Had the office join its province}}
      - {code: invite, label: {vi: Mời xã, en: Invited communes}}
      - {code: certify, label: {vi: Chứng nhận văn phòng, en: Certified offices}}
      - {code: cut, label: {vi: Cắt máy, en: Revoke a machine}}
      - {code: block, label: {vi: Chặn máy, en: Blocked a machine}}
      - {code: erase, label: {vi: Ra lệnh xóa dữ liệu cá nhân, en: Ordered personal data erased}}
      - {code: mark, label: {vi: Cho máy đọc hồ sơ hạn chế, en: Marked a machine for restricted records}}
      - {code: unmark, label: {vi: Thôi cho máy đọc hồ sơ hạn chế, en: Unmarked a machine}}
      - {code: officer, label: {vi: Thêm hoặc sửa cán bộ và vai trò, en: Added or changed an officer and their roles}}
      - {code: officer-code, label: {vi: Cấp mã đăng nhập, en: Gave out a sign-in code}}
      - {code: token, label: {vi: Cấp mã truy cập cho chương trình, en: Gave a program a token}}
      - {code: token-revoked, label: {vi: Thu hồi mã truy cập, en: Revoked a token}}
      - {code: merger, label: {vi: "Đổi tên, sáp nhập xã hoặc thôn", en: Renamed or merged communes or hamlets}}
      - {code: register, label: {vi: Tạo hoặc sửa sổ cho các xã, en: Made or changed a register for the communes}}
      - {code: open-data, label: {vi: Công bố hoặc thu hồi dữ liệu mở, en: Published or withdrew open data}}
      - {code: report-sum, label: {vi: Đổi cách cộng báo cáo, en: Changed what a report adds up}}
      - {code: disaster, label: {vi: Quyết định về đợt thiên tai, en: Decided on a disaster}}
      - {code: export, label: {vi: Xuất dữ liệu, en: Exported data}}
      - {code: update, label: {vi: Cập nhật chương trình, en: Updated the program}}
      - {code: backup, label: {vi: Sao lưu, en: Made a backup}}
      - {code: daily-backup, label: {vi: Thêm hoặc bỏ nơi tự sao lưu, en: Added or removed a place for daily backups}}
      - {code: clock, label: {vi: Xác nhận hoặc sửa ngày giờ, en: Confirmed or corrected the time}}
      - {code: files-lost, label: {vi: Chấp nhận mất tệp đính kèm, en: Accepted the loss of attachments}}
      - {code: restore, label: {vi: "Khôi phục, hoặc chép kho sang chỗ khác", en: "Restored the store, or copied it elsewhere"}}
      - {code: keys, label: {vi: Đổi cách mở kho, en: Changed what opens the store}}
      - {code: command, label: {vi: Chạy lệnh, en: Ran a command}}
      - {code: command-refused, label: {vi: Lệnh bị từ chối vì sai mật khẩu hoặc mã, en: A command was refused for a wrong password or token}}
      - {code: sign-in-rules, label: {vi: Đổi thời gian tự khóa, en: Changed the idle time}}
      - {code: protect, label: {vi: Máy đã được bảo vệ, en: The machine is protected}}
      - {code: recover, label: {vi: Cấp hoặc dùng mã khôi phục, en: Made or used a recovery code}}
      - {code: connection, label: {vi: Đổi địa chỉ máy chủ hoặc proxy, en: Changed the server's address or the proxy}}
      - {code: trust, label: {vi: Thêm chứng thư số tin cậy, en: Added a trusted certificate}}
      - {code: distrust, label: {vi: Xóa chứng thư số tin cậy, en: Removed a trusted certificate}}
      - {code: failed, label: {vi: Lệnh không thành công, en: The command failed}}

collections:
  - id: acts
    label: {vi: Nhật ký quản trị, en: Log of administration}
    place: settings
    kept_by: acts
    title: VeGi
    columns: [Viec, VeGi, NguoiLam, Noi, LyDo]
    sort: {field: VeGi}
    fields:
      - {id: 1, name: Viec, label: {vi: Việc, en: Event}, type: code, list: ViecQuanTri, required: true}
      - {id: 2, name: VeGi, label: {vi: Về, en: About}, type: text, max: 300, sortable: true}
      - {id: 3, name: NguoiLam, label: {vi: Người làm, en: By}, type: text, max: 100, person: true}
      - {id: 4, name: LyDo, label: {vi: Lý do, en: Reason}, type: text, max: 300}
      - {id: 5, name: May, label: {vi: Mã máy, en: Machine's number}, type: text, max: 32}
      - {id: 6, name: Noi, label: {vi: Tại máy, en: At}, type: text, max: 200}
    sections:
      - label: {vi: Nhật ký quản trị, en: Log of administration}
        fields: [Viec, VeGi, NguoiLam, Noi, LyDo, May]

  # What each machine sends to the province of its access log. Package accesslog explains the rows.
  - id: access
    label: {vi: Tóm tắt nhật ký truy cập, en: Digests of the access log}
    place: settings
    kept_by: access
    title: Moc
    columns: [Tu, Den]
    sort: {field: Den, desc: true}
    fields:
      - {id: 1, name: Tu, label: {vi: Từ, en: From}, type: datetime, filter: true, sortable: true}
      - {id: 2, name: Den, label: {vi: Đến, en: To}, type: datetime, filter: true, sortable: true}
      - {id: 3, name: NoiDung, label: {vi: Các lượt truy cập, en: Events}, type: multiline, max: 8000}
      - {id: 4, name: Moc, label: {vi: Dòng cuối, en: Last line}, type: text, max: 64}
    sections:
      - label: {vi: Tóm tắt, en: Digest}
        fields: [Tu, Den, NoiDung, Moc]

  # What the program tells officers and leaders (package notices). Nobody changes or deletes a notice.
  - id: notices
    label: {vi: Thông báo cho cán bộ, en: Notices to officers}
    place: settings
    kept_by: notices
    title: NoiDung
    columns: [NoiDung]
    sort: {field: NoiDung}
    fields:
      - {id: 1, name: NoiDung, label: {vi: Nội dung, en: Text}, type: text, max: 600, required: true, sortable: true}
      - {id: 2, name: NoiDungAnh, label: {vi: Nội dung tiếng Anh, en: Text in English}, type: text, max: 600}
      - {id: 3, name: GuiCanBo, label: {vi: Gửi cán bộ, en: To officers}, type: list, kind: set}
      - {id: 4, name: GuiLanhDao, label: {vi: Gửi lãnh đạo, en: To the leaders}, type: bool}
      - {id: 5, name: Luc, label: {vi: Lúc, en: At}, type: datetime}
    sections:
      - label: {vi: Thông báo, en: Notice}
        fields: [NoiDung, NoiDungAnh, GuiCanBo, GuiLanhDao, Luc]

  # The rules for signing in on protected machines (package signin). The newest record counts.
  - id: sign_in_rules
    label: {vi: Quy định đăng nhập, en: Rules for signing in}
    place: settings
    kept_by: signin
    title: NguoiDat
    columns: [NguoiDat, SoPhut]
    sort: {field: NguoiDat}
    fields:
      - {id: 1, name: NguoiDat, label: {vi: Người đặt, en: Set by}, type: text, max: 100, person: true, sortable: true}
      - {id: 2, name: SoPhut, label: {vi: Số phút không thao tác, en: Idle minutes}, type: integer, required: true}
    sections:
      - label: {vi: Quy định đăng nhập, en: Rules for signing in}
        fields: [NguoiDat, SoPhut]
