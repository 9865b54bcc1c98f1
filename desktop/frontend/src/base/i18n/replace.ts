// The guide to replacing a machine, and what needs attention at the province as a whole, in both languages.

export const replaceVi = {
  replace: {
    open: 'Thay máy…',
    title: 'Thay {{name}}',
    stolen: { ask: 'Máy bị hỏng hay bị mất?', no: 'Hỏng, vẫn ở văn phòng', yes: 'Bị mất hoặc bị trộm' },
    backup: { ask: 'Có bản sao lưu của máy này, và mở được không?', no: 'Không có bản sao lưu', yes: 'Có bản sao lưu' },
    survivor: { ask: 'Văn phòng còn máy nào khác chạy được không?', no: 'Không còn máy nào', yes: 'Còn máy khác' },
    revoked: 'Máy này đã bị cắt, nên đừng khôi phục nó để làm việc: không nơi nào nhận dữ liệu của nó nữa.',
    call: 'Việc này do tỉnh làm: hãy gọi quản trị viên của {{province}}.',
    command: {
      restore: 'vungxa restore --from THƯ_MỤC_SAO_LƯU --dir THƯ_MỤC_DỮ_LIỆU',
      rescueBackup: 'vungxa restore --for-rescue --from THƯ_MỤC_SAO_LƯU --dir THƯ_MỤC_TẠM',
      rescue: 'vungxa rescue viec.zip --restricted --dir THƯ_MỤC',
      moveAll: 'vungxa rescue hoso.zip --all --restricted --dir THƯ_MỤC',
    },
    step: {
      revoke: 'Ngăn máy cũ ngay, để người đang giữ nó không lấy thêm và không sửa được gì.',
      passwords:
        'Đổi mật khẩu của những người từng đăng nhập ở máy đó. Mỗi máy giữ mật khẩu riêng, nên từng người phải bấm vào tên mình và chọn “Đổi mật khẩu” ở mọi máy mình dùng.',
      keep: 'Đừng cắt máy cũ và đừng bật lại nó. Máy khôi phục mang danh tính của máy cũ, nên sẽ bị cắt theo.',
      restore:
        'Cài Vùng Xa lên máy mới, không lập văn phòng. Khôi phục bằng lệnh sau, rồi khởi động Vùng Xa. Nếu máy cũ chưa được bảo vệ, thêm --identity và tệp khóa khôi phục. Ở hộp có bảng chọn, chọn “Khôi phục từ bản sao lưu”.',
      rejoin: 'Nếu bản sao lưu có từ trước khi tham gia tỉnh, gõ lại mã cũ ở Cài đặt › Kết nối với tỉnh.',
      letter: 'Tỉnh in thư mời có mã mới và gửi cho xã.',
      found:
        'Cài Vùng Xa lên máy mới và lập lại văn phòng của xã, không khôi phục. Gõ mã mới ở Cài đặt › Kết nối với tỉnh.',
      certify:
        'Tỉnh chứng nhận ở trang Mời các xã, rồi xã đồng ý ở Cài đặt › Kết nối với tỉnh. Hồ sơ đã tới tỉnh tự về máy mới, qua mạng hoặc USB.',
      digit: 'Trước khi tiếp nhận hồ sơ, ở Cài đặt › Các máy, chọn cho máy mới một đầu số chưa máy nào dùng.',
      officers:
        'Ở Cài đặt › Cán bộ, cấp mã đăng nhập ở máy mới cho từng người. Nếu máy cũ được đọc hồ sơ hạn chế, hãy đánh dấu máy mới và xin tỉnh cấp lại khóa.',
      pcs: 'Bật các máy khác trong cùng mạng. Trong vài phút chúng tự tìm thấy máy mới và gửi những gì còn giữ. Trên Windows, mở tường lửa nếu Cài đặt › Các máy nhắc. Máy nào vẫn không kết nối, hãy lấy hồ sơ ra bằng vungxa rescue --all, cất thư mục dữ liệu đi rồi thêm lại.',
      inbox: 'Ở các máy đó, mở “Việc cần xem”: những gì máy cũ lưu mà chưa tới tỉnh nằm ở đó. Lưu lại cái đúng.',
      rescueBackup:
        'Mở bản sao lưu vào một thư mục tạm, chỉ để lấy việc ra. Nếu máy cũ chưa được bảo vệ, thêm --identity và tệp khóa khôi phục.',
      rescue:
        'Nếu còn dữ liệu của máy cũ (chính máy đó, hoặc một bản đã khôi phục), lấy những việc chưa gửi bằng lệnh sau. Xem từng bảng trong tệp, Nhập từ Excel ở máy mới và đính kèm lại các tệp. Sau đó xóa tệp và thư mục đó.',
      retire:
        'Sau cùng, khi các máy khác đã gửi hết dữ liệu, loại máy cũ khỏi văn phòng. Máy mới có thể trùng tên: ở trang của tỉnh, máy cũ là máy có lần kết nối cuối sớm hơn.',
      add: 'Ở máy chính, mở Cài đặt › Các máy, bấm “Thêm máy” và gõ mã đang hiện trên máy mới. Hồ sơ tự chép sang.',
      foundAlone:
        'Cài Vùng Xa lên máy mới và lập văn phòng mới, không khôi phục. Thêm lại cán bộ, thôn và các cài đặt.',
      moveAll:
        'Lấy mọi hồ sơ bằng lệnh sau, ở máy còn lại hoặc từ thư mục tạm. Ở máy mới, Nhập từ Excel từng bảng và đính kèm lại các tệp. Lịch sử sửa không đi theo.',
      nothingLeft: 'Không nơi nào còn giữ hồ sơ cũ. Hãy nhập lại từ sổ giấy hoặc từ các tệp đã xuất.',
      addAgain: 'Khi máy mới đã đủ hồ sơ, cất thư mục dữ liệu của từng máy còn lại đi, rồi thêm chúng như máy mới.',
      finish: 'Ở Cài đặt › Sao lưu, xem máy mới đã tự sao lưu hằng ngày chưa. Hộp đã được bảo vệ cần khóa mới của nó.',
    },
    trapped: 'Để văn phòng làm việc lại và không mất việc chưa gửi:',
    trappedPC: 'Nếu đây không phải máy chính, chỉ cần làm bước cuối rồi thêm lại máy này như một máy mới.',
    need: 'Máy chính đã bị cắt và chưa được thay; xã không gửi được dữ liệu',
    needNone: 'Xã không còn máy nào làm việc',
    was: 'Bị cắt {{at}}, theo lệnh đã ký mà xã gửi lại sau khi khôi phục máy chủ',
  },
  attention: {
    whole: 'Cả tỉnh',
    server: 'Máy chủ',
    unreachable: 'Không xã nào kết nối được từ {{since}}',
    unreachableDo: 'Kiểm tra tường lửa, tên miền và đường truyền của máy chủ: vungxa doctor',
    restored: 'Máy chủ được khôi phục {{since}}; {{n}} xã chưa liên lạc lại',
    restoredDo:
      'Lệnh cắt máy sau bản sao lưu chỉ trở về khi xã liên lạc. Xã đã thay máy chính sau bản sao lưu cần thư mời mới: {{names}}',
  },
}

export const replaceEn: typeof replaceVi = {
  replace: {
    open: 'Replace…',
    title: 'Replace {{name}}',
    stolen: { ask: 'Is the machine broken or stolen?', no: 'Broken, and still in the office', yes: 'Lost or stolen' },
    backup: { ask: 'Is there a backup of it that you can open?', no: 'There is no backup', yes: 'There is a backup' },
    survivor: { ask: 'Does another machine of the office still work?', no: 'None is left', yes: 'Another one works' },
    revoked: 'This machine is revoked, so don’t restore it for work: nobody would take its saves.',
    call: 'The province does this. Call the administrator of {{province}}.',
    command: {
      restore: 'vungxa restore --from BACKUP_FOLDER --dir DATA_DIRECTORY',
      rescueBackup: 'vungxa restore --for-rescue --from BACKUP_FOLDER --dir SPARE_DIRECTORY',
      rescue: 'vungxa rescue work.zip --restricted --dir DIRECTORY',
      moveAll: 'vungxa rescue records.zip --all --restricted --dir DIRECTORY',
    },
    step: {
      revoke: 'Shut the old machine out now, so that whoever has it can neither get nor change anything.',
      passwords:
        'Change the passwords of everyone who has signed in on it. Each machine keeps its own, so each of them has to click her name and choose “Change password” on every machine that she uses.',
      keep: 'Don’t revoke the old machine, and never start it again. The restored one has its identity, and would be revoked with it.',
      restore:
        'Install Vùng Xa on the new machine, but don’t found an office. Restore with this command, and start Vùng Xa. If the old machine wasn’t protected, add --identity with the recovery key’s file. On a box with a menu, choose “Restore a backup”.',
      rejoin: 'If the backup is from before the office joined, type the old code under Settings › Join the province.',
      letter: 'The province prints a letter with a new code, and sends it to the commune.',
      found:
        'Install Vùng Xa on the new machine and found the commune’s office again, without restoring. Type the new code under Settings › Join the province.',
      certify:
        'The province certifies the office under Invite communes, and the office agrees under Settings › Join the province. The records that had reached the province come back, by network or USB drive.',
      digit: 'Before it receives dossiers, give the new machine a digit that none has had, under Settings › Machines.',
      officers:
        'Under Settings › Officers, give everyone a sign-in code for the new machine. If the old one could read restricted records, mark the new one and ask the province for the keys.',
      pcs: 'Turn on the other machines, on the same network. Within minutes they find the new one and send what they hold. On Windows, open the firewall if Settings › Machines asks for it. If one still doesn’t connect, take its records out with vungxa rescue --all, put its data directory away, and add it again.',
      inbox:
        'On those machines, open “Needs a decision”. It lists the old machine’s saves that hadn’t reached the province. Save again what is right.',
      rescueBackup:
        'Open the backup into a spare directory, only to take work out. If the old machine wasn’t protected, add --identity with the recovery key’s file.',
      rescue:
        'If you have the old machine’s data, on itself or in a restored copy, take the unsent work out with this command. Look through each workbook, import it on the new machine, and attach the files again. Then remove the archive and that directory.',
      retire:
        'Last, when the other machines have sent everything, take the old machine out of the office. The new one may have the same name: on the province’s page, the old one has the earlier last contact.',
      add: 'On the main machine, open Settings › Machines, press “Add a machine”, and type the code that the new one shows. The records are copied to it.',
      foundAlone:
        'Install Vùng Xa on the new machine and found a new office, without restoring. Enter the officers, hamlets and settings again.',
      moveAll:
        'Take all records out with this command, on a surviving machine or from the spare directory. Import each workbook on the new machine, and attach the files again. The history of changes doesn’t move.',
      nothingLeft: 'The old records are nowhere else. Enter them again from paper, or from earlier exports.',
      addAgain:
        'When the new machine has all records, put the other machines’ data directories away, and add them as new machines.',
      finish:
        'Under Settings › Backup, check that the new machine makes daily backups. A protected box needs a new key of its own.',
    },
    trapped: 'To get the office working again without losing unsent work:',
    trappedPC: 'If this isn’t the main machine, do only the last step, and then add it again as a new machine.',
    need: 'Its main machine is revoked and not yet replaced, so the office can’t send anything',
    needNone: 'The office has no working machine',
    was: 'Revoked {{at}}, by a signed notice that the office gave back after the server was restored',
  },
  attention: {
    whole: 'The province',
    server: 'The server',
    unreachable: 'No office has been connected since {{since}}',
    unreachableDo: 'Check the server’s firewall, name and connection: vungxa doctor',
    restored: 'The server was restored {{since}}; offices not in touch since: {{n}}',
    restoredDo:
      'Revocations after the backup come back only when an office is in touch. One that has replaced its main machine since the backup needs a new letter: {{names}}',
  },
}
