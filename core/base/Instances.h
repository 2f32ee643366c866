// SPDX-License-Identifier: GPL-3.0-or-later
//
// Templates that nearly every unit would compile again. The precompiled headers of a quick build include this
// file, so they are compiled once, in Instances.cpp.
#pragma once

#include <string>
#include <vector>

#include <QByteArray>
#include <QList>
#include <QString>

// libstdc++ exports these, but only declares that for C++17 and earlier.
extern template std::string::basic_string(const std::string&);
extern template std::string::basic_string(std::string&&) noexcept;
extern template std::string::basic_string(const char*, std::size_t, const std::allocator<char>&);
extern template std::string& std::string::operator=(std::string&&) noexcept;
extern template std::string& std::string::append(const char*);
extern template std::string& std::string::append(const char*, std::size_t);
extern template int std::string::compare(const char*) const noexcept;
extern template void std::string::reserve(std::size_t);
extern template void std::string::swap(std::string&) noexcept;
extern template void std::string::_M_assign(const std::string&);
extern template void std::string::_M_dispose();
extern template void std::string::_M_mutate(std::size_t, std::size_t, const char*, std::size_t);
extern template std::string& std::string::_M_replace(std::size_t, std::size_t, const char*, std::size_t);
extern template std::string std::operator+(const char*, const std::string&);

// Instances.cpp has these.
extern template std::string::basic_string(const char*, const std::allocator<char>&);
extern template std::string std::operator+(std::string&&, std::string&&);
extern template std::string std::operator+(std::string&&, const std::string&);
extern template std::string std::operator+(std::string&&, const char*);
extern template std::string std::operator+(const char*, std::string&&);
extern template std::vector<std::string>::vector(const std::vector<std::string>&);
extern template std::vector<std::string>::~vector();
extern template std::vector<std::string>&
std::vector<std::string>::operator=(const std::vector<std::string>&);
extern template void std::vector<std::string>::push_back(const std::string&);
extern template std::string& std::vector<std::string>::emplace_back(std::string&&);
extern template struct QArrayDataPointer<QString>;
extern template struct QArrayDataPointer<QByteArray>;
extern template void QtPrivate::QMovableArrayOps<QString>::emplace(qsizetype, QString&&);
extern template void QtPrivate::QMovableArrayOps<QString>::emplace(qsizetype, const QString&);
