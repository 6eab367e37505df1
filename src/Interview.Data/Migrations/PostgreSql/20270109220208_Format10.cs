using System;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.PostgreSql;

/// <inheritdoc />
public partial class Format10 : Migration
{
    /// <inheritdoc />
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<DateTimeOffset>(
            name: "renewed_at",
            table: "sign_ins",
            type: "timestamp with time zone",
            nullable: true);

        migrationBuilder.AddColumn<bool>(
            name: "plays_run",
            table: "live_interviews",
            type: "boolean",
            nullable: false,
            defaultValue: false);

        migrationBuilder.AddColumn<string>(
            name: "details",
            table: "emails",
            type: "text",
            nullable: true);
    }

    /// <inheritdoc />
    protected override void Down(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.DropColumn(
            name: "renewed_at",
            table: "sign_ins");

        migrationBuilder.DropColumn(
            name: "plays_run",
            table: "live_interviews");

        migrationBuilder.DropColumn(
            name: "details",
            table: "emails");
    }
}
