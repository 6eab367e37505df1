using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.Sqlite;

/// <inheritdoc />
public partial class Format10 : Migration
{
    /// <inheritdoc />
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<long>(
            name: "renewed_at",
            table: "sign_ins",
            type: "INTEGER",
            nullable: true);

        migrationBuilder.AddColumn<bool>(
            name: "plays_run",
            table: "live_interviews",
            type: "INTEGER",
            nullable: false,
            defaultValue: false);

        migrationBuilder.AddColumn<string>(
            name: "details",
            table: "emails",
            type: "TEXT",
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
