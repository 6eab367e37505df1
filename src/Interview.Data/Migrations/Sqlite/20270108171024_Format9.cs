using System;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.Sqlite;

/// <inheritdoc />
public partial class Format9 : Migration
{
    /// <inheritdoc />
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>(
            name: "report",
            table: "short_interviews",
            type: "TEXT",
            nullable: true);

        migrationBuilder.AddColumn<string>(
            name: "frozen_report",
            table: "mock_sessions",
            type: "TEXT",
            nullable: true);

        migrationBuilder.AddColumn<string>(
            name: "frozen_report",
            table: "live_interviews",
            type: "TEXT",
            nullable: true);

        migrationBuilder.AddColumn<bool>(
            name: "is_email_proven",
            table: "candidates",
            type: "INTEGER",
            nullable: false,
            defaultValue: false);

        migrationBuilder.AddColumn<string>(
            name: "told_group",
            table: "candidates",
            type: "TEXT",
            nullable: true);

        migrationBuilder.CreateTable(
            name: "applied_upgrades",
            columns: table => new
            {
                step = table.Column<int>(type: "INTEGER", nullable: false)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_applied_upgrades", x => x.step);
            });

        migrationBuilder.CreateTable(
            name: "chosen_models",
            columns: table => new
            {
                user_id = table.Column<Guid>(type: "TEXT", nullable: false),
                address = table.Column<string>(type: "TEXT", nullable: false),
                encrypted_key = table.Column<string>(type: "TEXT", nullable: true),
                model = table.Column<string>(type: "TEXT", nullable: true)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_chosen_models", x => x.user_id);
                table.ForeignKey(
                    name: "fk_chosen_models_users_user_id",
                    column: x => x.user_id,
                    principalTable: "users",
                    principalColumn: "id",
                    onDelete: ReferentialAction.Cascade);
            });

        migrationBuilder.CreateTable(
            name: "takes",
            columns: table => new
            {
                id = table.Column<Guid>(type: "TEXT", nullable: false),
                user_id = table.Column<Guid>(type: "TEXT", nullable: false),
                topic = table.Column<string>(type: "TEXT", nullable: false),
                situation = table.Column<string>(type: "TEXT", nullable: false),
                number = table.Column<int>(type: "INTEGER", nullable: false),
                counts = table.Column<bool>(type: "INTEGER", nullable: false),
                script = table.Column<string>(type: "TEXT", nullable: false),
                events = table.Column<string>(type: "TEXT", nullable: false),
                day = table.Column<DateOnly>(type: "TEXT", nullable: false),
                at = table.Column<long>(type: "INTEGER", nullable: false),
                was_run = table.Column<bool>(type: "INTEGER", nullable: false),
                held = table.Column<bool>(type: "INTEGER", nullable: true),
                said = table.Column<int>(type: "INTEGER", nullable: true),
                points = table.Column<int>(type: "INTEGER", nullable: false)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_takes", x => x.id);
                table.ForeignKey(
                    name: "fk_takes_users_user_id",
                    column: x => x.user_id,
                    principalTable: "users",
                    principalColumn: "id",
                    onDelete: ReferentialAction.Cascade);
            });

        migrationBuilder.CreateIndex(
            name: "ix_takes_user_id_topic",
            table: "takes",
            columns: new[] { "user_id", "topic" });
    }
}
