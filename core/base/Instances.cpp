// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/Instances.h"

template std::string::basic_string(const char*, const std::allocator<char>&);
template std::string std::operator+(std::string&&, std::string&&);
template std::string std::operator+(std::string&&, const std::string&);
template std::string std::operator+(std::string&&, const char*);
template std::string std::operator+(const char*, std::string&&);
template std::vector<std::string>::vector(const std::vector<std::string>&);
template std::vector<std::string>::~vector();
template std::vector<std::string>& std::vector<std::string>::operator=(const std::vector<std::string>&);
template void std::vector<std::string>::push_back(const std::string&);
template std::string& std::vector<std::string>::emplace_back(std::string&&);
template struct QArrayDataPointer<QString>;
template struct QArrayDataPointer<QByteArray>;
template void QtPrivate::QMovableArrayOps<QString>::emplace(qsizetype, QString&&);
template void QtPrivate::QMovableArrayOps<QString>::emplace(qsizetype, const QString&);
